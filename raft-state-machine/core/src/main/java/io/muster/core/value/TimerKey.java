package io.muster.core.value;

/**
 * Names a timer of a group. Arming a key again replaces what was armed.
 *
 * @param subject a member id, or empty for a timer of the whole group
 */
public record TimerKey(Kind kind, String subject) implements Comparable<TimerKey> {
    /** Releases the claim of an empty group, and from then on checks whether the brokers keep its offsets. */
    public static final TimerKey RELEASE = new TimerKey(Kind.CLAIM_RELEASE, "");

    /** What a timer is for. */
    public enum Kind {
        SESSION,
        REBALANCE,
        /** The next end of a grace time, among the members whose connections are closed. */
        DISCONNECTS,
        /** A classic member was told to rejoin. */
        JOIN,
        /** A classic member has joined, and must fetch its assignment. */
        SYNC,
        /** A SyncGroup could have some of its partitions, and waits no longer for the others. */
        PARTIAL_SYNC,
        INITIAL_DELAY,
        INTERNAL_TOPICS,
        /** Streams tasks wait for copies to catch up. */
        PENDING_MOVES,
        /** No member runs the current version of a Streams topology, and some run an old one. */
        TOPOLOGY_ROLLBACK,
        /** The end of a freeze. */
        THAW,
        /** The end of a pause or drain. The subject is the constraint's id. */
        CONSTRAINT_END,
        /** A seek removes members, or repeats a request to the brokers. */
        SEEK,
        /** The check of start offsets repeats a request. */
        OFFSET_CHECK_RETRY,
        OFFSET_CHECK_TIMEOUT,
        CLAIM_HEARTBEAT,
        CLAIM_RETRY,
        CLAIM_RELEASE,
        /** Fences early, because a request waits for commits in flight. */
        CLAIM_EARLY_FENCE,
        /** Fences commits in flight that no gateway has settled in time. */
        CLAIM_SETTLE,
        /** No Streams instance waits for a classic application any more. */
        CLAIM_WAITERS,
        /** The deadline of waiting commands. Only the runtime arms it. */
        WAIT_DEADLINE
    }

    /** Keeps a hash map fast when a client chooses member ids that collide. */
    @Override
    public int compareTo(TimerKey other) {
        int order = kind.compareTo(other.kind);
        return order == 0 ? subject.compareTo(other.subject) : order;
    }
}
