package io.muster.core.state;

import io.muster.core.collection.PersistentMap;
import io.muster.core.value.member.ConnectionUse;
import io.muster.core.value.member.ShardTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What one leadership has seen of the connections of a group's members. Times are the leader's monotonic milliseconds.
 *
 * @param completeSinceMillis every connection that was used since then has passed through here; what the log keeps may be older
 * @param newest the newest connection for each use
 * @param bytes the heap that {@code newest} takes
 * @param toAnnounce the logical time that the gateways must receive, so that their next connections are provably newer
 * @param grace the timing of the members whose connections are closed
 */
public record KnownConnections(
        long completeSinceMillis,
        PersistentMap<ConnectionUse, Newest> newest,
        long bytes,
        ShardTime toAnnounce,
        Grace grace) {
    /** Not complete since any time. */
    public static final KnownConnections UNKNOWN = completeSince(Long.MAX_VALUE);

    /** Room for former members, producers and instance ids: so many, and two more for each member. */
    static final int MIN_SPARE = 32;

    /** Without its strings. */
    private static final int ENTRY_BYTES = 120;

    /** Heartbeats, classic joins and commits. */
    private static final int USES_OF_A_MEMBER = 3;

    /**
     * The newest connection for one use.
     *
     * @param openedAtMillis it was opened no later
     * @param firstUsedAtMillis when its first request arrived
     * @param firstUsedAt the logical time of the decision on that request
     * @param replacedId the connection before it; empty if there was none
     * @param closedAtMillis when its gateway reported that the client's side closed it; {@link #OPEN} if it has not
     */
    public record Newest(
            String id,
            long openedAtMillis,
            long firstUsedAtMillis,
            ShardTime firstUsedAt,
            String replacedId,
            long closedAtMillis) {
        static final long OPEN = Long.MAX_VALUE;

        public boolean isClosed() {
            return closedAtMillis != OPEN;
        }

        Newest openedAt(long millis) {
            return new Newest(id, millis, firstUsedAtMillis, firstUsedAt, replacedId, closedAtMillis);
        }

        Newest closedAt(long millis) {
            return new Newest(id, openedAtMillis, firstUsedAtMillis, firstUsedAt, replacedId, millis);
        }
    }

    /**
     * What the grace times of a group's members have in common.
     *
     * @param notBeforeMillis none of them begins earlier
     * @param checkAtMillis when their timer is due; in the past if it is not armed
     */
    public record Grace(long notBeforeMillis, long checkAtMillis) {
        public static final Grace NONE = new Grace(LeaderMemory.NEVER, LeaderMemory.NEVER);

        public Grace notBefore(long millis) {
            return new Grace(Math.max(notBeforeMillis, millis), checkAtMillis);
        }

        public Grace checkAt(long millis) {
            return new Grace(notBeforeMillis, millis);
        }
    }

    /** None is known, because none was used since this time. */
    public static KnownConnections completeSince(long millis) {
        return new KnownConnections(millis, PersistentMap.empty(), 0, ShardTime.NONE, Grace.NONE);
    }

    KnownConnections with(ConnectionUse use, Newest connection) {
        long next = bytes - weigh(use) + weigh(use, connection);
        return new KnownConnections(completeSinceMillis, newest.with(use, connection), next, toAnnounce, grace);
    }

    KnownConnections announcing(ShardTime time) {
        return new KnownConnections(completeSinceMillis, newest, bytes, time, grace);
    }

    public KnownConnections withGrace(Grace next) {
        return new KnownConnections(completeSinceMillis, newest, bytes, toAnnounce, next);
    }

    /** The newest connection of a member's heartbeats. */
    public Optional<Newest> ofHeartbeats(String memberId) {
        return newest.find(new ConnectionUse(memberId, ConnectionUse.HEARTBEATS));
    }

    /** Once the spare room is exceeded twice over, keeps only the latest of its entries. So a change costs O(log n) on average. */
    KnownConnections boundedFor(GroupMembers<?> members) {
        int spare = MIN_SPARE + 2 * members.size();
        return newest.size() <= USES_OF_A_MEMBER * members.size() + 2 * spare ? this : keeping(spare, members);
    }

    /** For a group without room: one spare entry for each member, which is enough for its producer or its instance id. */
    public KnownConnections leastFor(Group group) {
        GroupMembers<?> members = group.typed().members();
        return keeping(members.size(), members);
    }

    private KnownConnections keeping(int spare, GroupMembers<?> members) {
        List<ConnectionUse> dropped = newest.keys().stream()
                .filter(use -> ConnectionUse.isOfProducer(use.purpose())
                        || members.find(use.memberId()).isEmpty())
                .sorted(Comparator.comparingLong(this::firstUsedAtMillis).reversed())
                .skip(spare)
                .toList();
        PersistentMap<ConnectionUse, Newest> kept = newest;
        for (ConnectionUse use : dropped) {
            kept = kept.without(use);
        }
        long freed = dropped.stream().mapToLong(this::weigh).sum();
        return new KnownConnections(completeSinceMillis, kept, bytes - freed, toAnnounce, grace);
    }

    private long weigh(ConnectionUse use) {
        return newest.find(use).map(connection -> weigh(use, connection)).orElse(0L);
    }

    /** Most purposes are constants, so only their characters count. */
    private static long weigh(ConnectionUse use, Newest connection) {
        return ENTRY_BYTES
                + HeapBytes.of(use.memberId())
                + 2L * use.purpose().length()
                + HeapBytes.of(connection.id())
                + HeapBytes.of(connection.replacedId());
    }

    private long firstUsedAtMillis(ConnectionUse use) {
        return newest.find(use).orElseThrow().firstUsedAtMillis();
    }
}
