package io.muster.core.claim;

import io.muster.core.CommitCommand.Admit;
import io.muster.core.CommitCommand.Kind;
import io.muster.core.CommitConnection;
import io.muster.core.CommonRecord;
import io.muster.core.FeatureLevel;
import io.muster.core.GroupDraft;
import io.muster.core.GroupMembers;
import io.muster.core.LeaderMemory.CommitConnections;
import io.muster.core.LeaderMemory.MemberConnection;
import io.muster.core.PersistentMap;
import java.util.Optional;

/**
 * Tracks the newest connection on which each member commits. A commit on an older one was delayed, for example by a paused
 * gateway. Transactions are exempt, because a member may have several producers.
 *
 * <p>One leader compares the ages of connections. Its successor knows only the last connection in the log. It accepts another one
 * that was provably opened later, and refuses the rest; a live client then reconnects (ADR 4).
 */
final class MemberConnections {
    private static final int FEW = 64;

    private MemberConnections() {}

    /**
     * Whether the member has committed by a connection that was opened later, or may have; otherwise this is its newest from now on.
     */
    static boolean isSuperseded(GroupDraft draft, Admit commit, long arrivedAtMillis) {
        if (!isFollowed(commit)) {
            return false;
        }
        CommitConnections connections = draft.memory().connections();
        // A delayed request makes its connection look younger than it is, never older.
        MemberConnection connection = new MemberConnection(
                commit.connection().id(), arrivedAtMillis - commit.connection().ageMillis());
        Optional<MemberConnection> newest = connections.newest().find(commit.memberId());
        boolean superseded = newest.isPresent()
                ? isOlder(connection, newest.get())
                : mayBeOlderThanRecorded(draft, commit, connection);
        if (!superseded
                && !newest.filter(known -> isSameAndNoYounger(connection, known))
                        .isPresent()) {
            remember(draft, commit.memberId(), connection);
        }
        return superseded;
    }

    /** A commit is admitted: the group keeps the connection that it comes by, so that the next leader knows it, too. */
    static void record(GroupDraft draft, Admit commit) {
        boolean known = draft.group()
                .commitConnections()
                .find(commit.memberId())
                .filter(recorded -> recorded.id().equals(commit.connection().id()))
                .isPresent();
        if (isFollowed(commit) && !known && draft.context().featureLevel() >= FeatureLevel.COMMIT_CONNECTIONS) {
            draft.emit(new CommonRecord.CommitConnectionSet(
                    commit.memberId(),
                    new CommitConnection(
                            commit.connection().id(), draft.context().time())));
        }
    }

    private static boolean isFollowed(Admit commit) {
        return commit.kind() == Kind.PLAIN && !commit.memberId().isEmpty();
    }

    private static boolean isOlder(MemberConnection connection, MemberConnection newest) {
        return !connection.connectionId().equals(newest.connectionId())
                && connection.openedAtMillis() < newest.openedAtMillis();
    }

    private static boolean mayBeOlderThanRecorded(GroupDraft draft, Admit commit, MemberConnection connection) {
        Optional<CommitConnection> recorded = draft.group().commitConnections().find(commit.memberId());
        return recorded.isPresent()
                && !recorded.get().id().equals(connection.connectionId())
                && connection.openedAtMillis() < draft.memory().connections().completeSinceMillis()
                && !commit.connection().wasOpenedAfter(recorded.get().recordedAt());
    }

    /** Whether this is the known connection, with no evidence that it was opened earlier. */
    private static boolean isSameAndNoYounger(MemberConnection connection, MemberConnection known) {
        return connection.connectionId().equals(known.connectionId())
                && connection.openedAtMillis() >= known.openedAtMillis();
    }

    private static void remember(GroupDraft draft, String memberId, MemberConnection connection) {
        CommitConnections connections = draft.memory().connections();
        PersistentMap<String, MemberConnection> next = connections.newest().with(memberId, connection);
        PersistentMap<String, MemberConnection> kept = next.size() > FEW ? ofMembers(draft, next) : next;
        draft.remember(draft.memory().withConnections(connections.withNewest(kept)));
    }

    /** Drops the connections of former members once they are the majority. */
    private static PersistentMap<String, MemberConnection> ofMembers(
            GroupDraft draft, PersistentMap<String, MemberConnection> all) {
        GroupMembers<?> members = draft.group().typed().members();
        if (all.size() <= 2 * members.size()) {
            return all;
        }
        PersistentMap<String, MemberConnection> left = all;
        for (String memberId : all.keys()) {
            left = members.find(memberId).isPresent() ? left : left.without(memberId);
        }
        return left;
    }
}
