package io.muster.core.value.member;

/**
 * A logical time of one shard. Each decision on members' requests is later than all earlier decisions of the shard's leaders. A gateway that has
 * received a time knows that everything up to it has happened, regardless of any clock.
 *
 * @param shard the shard's number; times of different shards are not comparable
 * @param term Raft term of the leader
 * @param number counts within the term
 */
public record ShardTime(int shard, long term, long number) {
    /** Before everything. */
    public static final ShardTime NONE = new ShardTime(0, 0, 0);

    /** Whether this time belongs to the same shard as the other and is not earlier. */
    public boolean hasReached(ShardTime other) {
        return shard == other.shard && (term > other.term || (term == other.term && number >= other.number));
    }
}
