package io.muster.core.value.steering;

/**
 * What a seek does to the committed offset of one partition.
 *
 * @param from {@link PartitionOffsets#NONE} if the group had no offset
 */
public record OffsetMove(String topic, int partition, long from, long to) {
    /** As in {@code orders-3 from 17 to 18}. */
    public String text() {
        return topic + "-" + partition + (from == PartitionOffsets.NONE ? "" : " from " + from) + " to " + to;
    }
}
