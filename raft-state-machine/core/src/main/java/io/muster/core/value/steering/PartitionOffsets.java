package io.muster.core.value.steering;

/**
 * What the brokers said of one partition, for a seek.
 *
 * @param committed the group's offset; {@link #NONE} if it has none
 * @param end the high watermark
 * @param atTime the first offset at or after the time that was asked for; {@link #NONE} if there is none
 * @param resumeAt where an unusable commit asks to go on: the end or the start after a reset that was stored as a negative offset, or
 *     where a truncated log diverges. Otherwise {@link #NONE}. Only a stable best-effort read finds it
 */
public record PartitionOffsets(
        String topic,
        int partition,
        long committed,
        long earliest,
        long end,
        long atTime,
        long lastStable,
        long resumeAt) {
    public static final long NONE = -1;

    public PartitionOffsets(
            String topic, int partition, long committed, long earliest, long end, long atTime, long lastStable) {
        this(topic, partition, committed, earliest, end, atTime, lastStable, NONE);
    }

    /** The first offset that the log still has and the group has not committed. */
    public long firstUncommitted() {
        return Math.max(committed, earliest);
    }

    /** Whether the commit is known to lie within the log, so that a consumer goes on from it. */
    public boolean isInRange() {
        return committed != NONE && committed >= earliest && committed <= end;
    }

    /** A consumer also applies its reset policy to a commit before the log start, as when a quiet topic's last marker has expired. */
    public boolean lacksUsableCommit() {
        return committed == NONE || committed < earliest;
    }
}
