package io.muster.admin.load;

/**
 * One partition's offsets in one sample, with what the sampler has concluded from earlier samples.
 *
 * @param committed the committed offset, or {@link #NONE} if the group has committed nothing
 * @param end the offset up to which the group can read
 * @param isStuck whether records have waited too long without a commit
 * @param ageMillis how long the oldest uncommitted record has waited; {@link #NONE} if that is not known
 * @param heldMillis how long every record of the topic waits, perhaps on purpose; {@link #NONE} if that is not known
 * @param start where the group has probably begun, if it has committed nothing; {@link #NONE} if that is not known
 */
public record OffsetSample(long committed, long end, boolean isStuck, long ageMillis, long heldMillis, long start) {
    public static final long NONE = -1;

    public OffsetSample(long committed, long end, boolean isStuck) {
        this(committed, end, isStuck, NONE, NONE, NONE);
    }
}
