package io.muster.core.value.steering;

import java.util.List;

/**
 * The conditions on which a seek may change offsets.
 *
 * @param expected the committed offsets of all its partitions; empty if any will do
 * @param maxPreceding how many uncommitted records before its own a skip may drop
 */
public record SeekGuard(List<ExpectedOffset> expected, long maxPreceding) {
    public static final SeekGuard NONE = new SeekGuard(List.of(), 0);

    public SeekGuard {
        expected = List.copyOf(expected);
    }

    /** @param offset {@link PartitionOffsets#NONE} if the group must have none */
    public record ExpectedOffset(String topic, int partition, long offset) {}
}
