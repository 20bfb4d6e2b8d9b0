package io.muster.core.value.claim;

/** Stands for all offsets that upstream holds of a group: equal digests mean that nobody has changed one in between. */
public record OffsetsDigest(long value) {
    /** The offsets were not read. */
    public static final OffsetsDigest UNKNOWN = new OffsetsDigest(0);

    /** The group has no offsets. */
    public static final OffsetsDigest EMPTY = new OffsetsDigest(1);

    public boolean isKnown() {
        return !equals(UNKNOWN);
    }

    /** Whether these offsets certainly include none that was committed after {@code earlier} was read. */
    public boolean hasNothingNewSince(OffsetsDigest earlier) {
        return equals(EMPTY) || (isKnown() && equals(earlier));
    }
}
