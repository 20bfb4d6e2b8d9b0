package io.muster.core.value;

import java.util.Optional;

/**
 * A topology that Muster has numbered.
 *
 * @param topology without the configs and replication factors of its internal topics; its epoch is the version's number
 * @param sequence orders a group's versions by their last change of state
 * @param changedAtMillis when it got its state, in milliseconds since 1970; 0 if that is not known
 * @param approvedFrom the version from which an operator has approved the change to this one, or {@link #NONE}
 * @param replaced the version that was current when this one last rolled out, or {@link #NONE}
 * @param unread the last count for the repartition topics that the change to this version removes
 */
public record TopologyVersion(
        Topology topology,
        State state,
        long sequence,
        long changedAtMillis,
        int approvedFrom,
        int replaced,
        Optional<UnreadRecords> unread) {
    public static final int NONE = -1;

    /** What a join with this version does. */
    public enum State {
        /** It was never current. A join is checked as a change. */
        PROPOSED,
        CURRENT,
        /** Another version replaced it. Members join as stale. */
        OLD,
        /** Its members went, so the group returned to an older version. A join is checked as a change. */
        WITHDRAWN,
        /** An operator rolled it back. Once its members have gone, a join needs approval. */
        ROLLED_BACK
    }

    /**
     * How far the group's committed offsets are behind the ends of some topics.
     *
     * @param records {@link #UNKNOWN} if the brokers did not say
     * @param countedAtMillis milliseconds since 1970
     * @param historySequence where the group's history stood when the count began, or {@link #WHILE_WRITTEN}
     */
    public record UnreadRecords(long records, long countedAtMillis, long historySequence) {
        public static final long UNKNOWN = -1;

        /** Members still wrote to the topics when the count began. */
        public static final long WHILE_WRITTEN = -1;
    }

    public int number() {
        return topology.epoch();
    }

    public TopologyVersion withState(State next, long nextSequence, long atMillis) {
        return new TopologyVersion(topology, next, nextSequence, atMillis, approvedFrom, replaced, Optional.empty());
    }

    public TopologyVersion withApprovedFrom(int version) {
        return new TopologyVersion(topology, state, sequence, changedAtMillis, version, replaced, unread);
    }

    public TopologyVersion withReplaced(int version) {
        return new TopologyVersion(topology, state, sequence, changedAtMillis, approvedFrom, version, unread);
    }

    public TopologyVersion withUnread(UnreadRecords count) {
        return new TopologyVersion(
                topology, state, sequence, changedAtMillis, approvedFrom, replaced, Optional.of(count));
    }
}
