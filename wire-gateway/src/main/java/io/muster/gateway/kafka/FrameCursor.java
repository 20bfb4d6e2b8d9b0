package io.muster.gateway.kafka;

import java.util.function.IntUnaryOperator;

/** Moves through a frame in the flexible encoding (KIP-482), without copying it. */
public final class FrameCursor {
    private final IntUnaryOperator byteAt;
    private int position;

    /** @param byteAt gives the frame's byte at an index, and throws beyond its end */
    public FrameCursor(IntUnaryOperator byteAt, int position) {
        this.byteAt = byteAt;
        this.position = position;
    }

    /** Moves on by this many bytes. A null value's length of -1 counts as none. */
    public void skip(int bytes) {
        position = Math.addExact(position, Math.max(0, bytes));
    }

    /** Reads the length of a compact string, byte sequence or array; -1 for null. */
    public int compactLength() {
        return unsignedVarint() - 1;
    }

    /** Moves past the tagged fields at the end of a structure, and returns their number. */
    public int skipTaggedFields() {
        int count = unsignedVarint();
        for (int i = 0; i < count; i++) {
            unsignedVarint();
            skip(unsignedVarint());
        }
        return count;
    }

    private int unsignedVarint() {
        int value = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            int next = byteAt.applyAsInt(position++);
            value |= (next & 0x7f) << shift;
            if ((next & 0x80) == 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a varint has more than five bytes");
    }
}
