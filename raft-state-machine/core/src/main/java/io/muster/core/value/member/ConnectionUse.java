package io.muster.core.value.member;

/**
 * The requests that a client sends on one connection at a time. Different uses are never compared: a producer has its own connection,
 * and some classic clients send JoinGroup and SyncGroup on one and their heartbeats on another.
 *
 * @param memberId empty for an instance id, and for a producer that names no member
 * @param purpose one of the constants, or made from a transactional id or an instance id; the log keeps it, so it never changes
 */
public record ConnectionUse(String memberId, String purpose) implements Comparable<ConnectionUse> {
    /** OffsetCommit. */
    public static final String COMMITS = "";

    /** Heartbeats of any protocol, and leaves. */
    public static final String HEARTBEATS = "heartbeats";

    /** JoinGroup and SyncGroup. */
    public static final String CLASSIC_JOINS = "joins";

    /** A longer name is replaced by its length and hash code, and a longer member id is remembered only while it is a member's. */
    public static final int MAX_NAME_LENGTH = 255;

    private static final String PRODUCER = "producer ";
    private static final String INSTANCE = "instance ";

    /** TxnOffsetCommit. */
    public static ConnectionUse ofProducer(String memberId, String transactionalId) {
        return new ConnectionUse(memberId, PRODUCER + shortened(transactionalId));
    }

    /** The joins of a static member, under whatever member id. */
    public static ConnectionUse ofInstance(String instanceId) {
        return new ConnectionUse("", INSTANCE + shortened(instanceId));
    }

    public static boolean isOfProducer(String purpose) {
        return purpose.startsWith(PRODUCER);
    }

    public boolean isForOffsets() {
        return purpose.equals(COMMITS) || isOfProducer(purpose);
    }

    @Override
    public int compareTo(ConnectionUse other) {
        int byMember = memberId.compareTo(other.memberId);
        return byMember != 0 ? byMember : purpose.compareTo(other.purpose);
    }

    private static String shortened(String name) {
        return name.length() <= MAX_NAME_LENGTH ? name : name.length() + "#" + name.hashCode();
    }
}
