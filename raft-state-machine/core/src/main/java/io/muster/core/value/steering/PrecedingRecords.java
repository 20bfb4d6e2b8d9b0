package io.muster.core.value.steering;

/**
 * What lies between a group's committed offset and a record that it is to skip.
 *
 * @param records those that every consumer gets
 * @param aborted those that only a {@code read_uncommitted} consumer gets
 * @param unchecked offsets that could not be read, each of which may be a record
 * @param targetAbsent whether the offset to skip is known to hold no record
 * @param throttled whether a broker's quota has ended the count
 */
public record PrecedingRecords(long records, long aborted, long unchecked, boolean targetAbsent, boolean throttled) {
    public PrecedingRecords(long records, long aborted, long unchecked, boolean targetAbsent) {
        this(records, aborted, unchecked, targetAbsent, false);
    }

    public long atMost() {
        return records + unchecked;
    }
}
