package io.muster.core.load;

/**
 * What the brokers say of one partition.
 *
 * @param committed {@link #NONE} if the group has committed nothing
 * @param end the offset up to which the group can read
 * @param isStuck whether records have waited too long without a commit
 */
public record OffsetSample(long committed, long end, boolean isStuck) {
    public static final long NONE = -1;
}
