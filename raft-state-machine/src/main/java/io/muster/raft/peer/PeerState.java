package io.muster.raft.peer;

import io.muster.cluster.NodeDirectory;

/**
 * The state that a member of a shard's Raft group reports about itself.
 *
 * @param term its current one; of one that has lost it, the last that its log knows
 * @param lastIndex of its log or snapshot, -1 if it has neither
 * @param nodes the newest directory that it knows
 */
public record PeerState(Kind kind, long term, long lastIndex, NodeDirectory nodes) {
    public PeerState(Kind kind, long term, long lastIndex) {
        this(kind, term, lastIndex, NodeDirectory.NONE);
    }

    /** What a member has of the shard; named as in {@code join.proto}. */
    public enum Kind {
        /** It never had the shard. */
        NOTHING,
        /** It takes part and does not lead. */
        FOLLOWS,
        /** It leads in its term, and has applied an entry of its own leadership. */
        LEADS,
        /** It takes part, and its store holds a restored backup that no leader has written to. */
        RESTORED,
        /** Its data was quarantined because something was missing. */
        LOST,
        /** It has its log, and has lost its term and its vote. */
        VOTE_LOST
    }

    /** Of a member that never had the shard. */
    public static final PeerState NOTHING = new PeerState(Kind.NOTHING, 0, -1);

    /** Of a member whose data was quarantined. */
    public static final PeerState LOST = new PeerState(Kind.LOST, 0, -1);

    /** Nothing of the shard was ever agreed on with this member's help, as far as it knows. */
    public boolean isEmpty() {
        return lastIndex < 0 && (kind == Kind.NOTHING || kind == Kind.FOLLOWS || kind == Kind.LEADS);
    }

    /** Whether it knows every term that it was in and every vote that it gave. */
    public boolean remembersVotes() {
        return kind == Kind.FOLLOWS || kind == Kind.LEADS || kind == Kind.RESTORED;
    }
}
