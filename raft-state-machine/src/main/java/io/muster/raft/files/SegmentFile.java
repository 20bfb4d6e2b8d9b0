package io.muster.raft.files;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * The bytes of a segment of Ratis's log: a header, then for each entry a varint length, the entry and a CRC32C of both, then zeros that
 * were allocated in advance. Ratis's own reader reports neither where damage begins nor what follows it.
 */
public final class SegmentFile {
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
    private static final int CHECKSUM_BYTES = Integer.BYTES;
    private static final int MAX_LENGTH_BYTES = 4;
    private static final int MAX_TERM_BYTES = 10;
    private static final byte TERM_TAG = LogEntryProto.TERM_FIELD_NUMBER << 3;
    private static final byte INDEX_TAG = LogEntryProto.INDEX_FIELD_NUMBER << 3;

    /** The smallest unit that a disk writes whole or not at all. */
    private static final int SECTOR_BYTES = 512;

    private final byte[] bytes;
    private final long firstIndex;

    /** Only zeros follow from here. */
    private final int dataEnd;

    /** Where an entry begins, or would. At offset 0, the header comes first. */
    public record Position(long index, int offset) {}

    /** The offsets of an entry's message and of the next entry, as its length claims them. */
    private record Frame(int message, int end) {}

    SegmentFile(Path file, long firstIndex) throws IOException {
        this.bytes = Files.readAllBytes(file);
        this.firstIndex = firstIndex;
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        this.dataEnd = end;
    }

    /** Writes a segment with these entries. */
    static void write(Path file, List<LogEntryProto> entries) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            out.write(HEADER);
            for (LogEntryProto entry : entries) {
                ByteArrayOutputStream frame = new ByteArrayOutputStream();
                entry.writeDelimitedTo(frame);
                CRC32C checksum = new CRC32C();
                checksum.update(frame.toByteArray());
                frame.writeTo(out);
                out.write(ByteBuffer.allocate(CHECKSUM_BYTES)
                        .putInt((int) checksum.getValue())
                        .array());
            }
        }
    }

    /** Visits the entries up to the first that is missing or damaged, and returns where that one is. */
    Position read(Consumer<LogEntryProto> visitor) throws IOException {
        if (bytes.length < HEADER.length || !Arrays.equals(bytes, 0, HEADER.length, HEADER, 0, HEADER.length)) {
            return new Position(firstIndex, 0);
        }
        Position next = new Position(firstIndex, HEADER.length);
        while (true) {
            Optional<LogEntryProto> entry = entryAt(next.offset());
            if (entry.isEmpty() || entry.get().getIndex() != next.index()) {
                return next;
            }
            visitor.accept(entry.get());
            next = new Position(next.index() + 1, frameAt(next.offset()).end());
        }
    }

    /** Whether nothing was written from here on. */
    boolean endsAt(Position position) {
        return position.offset() >= dataEnd;
    }

    /** The first intact entry that begins at or after this position, and has at least its index. */
    Optional<Position> intactFrom(Position from) throws IOException {
        for (int offset = from.offset(); offset < dataEnd; offset++) {
            Optional<LogEntryProto> entry = beginsLikeAnEntry(offset) ? entryAt(offset) : Optional.empty();
            if (entry.isPresent() && entry.get().getIndex() >= from.index()) {
                return Optional.of(new Position(entry.get().getIndex(), offset));
            }
        }
        return Optional.empty();
    }

    /** Whether some sector of this range holds only zeros from the range's start on, as one does that never reached the disk. */
    boolean hasUnwrittenSector(int from, int to) {
        for (int start = from; start < to; start += SECTOR_BYTES - start % SECTOR_BYTES) {
            int end = Math.min(bytes.length, start + SECTOR_BYTES - start % SECTOR_BYTES);
            if (Arrays.equals(bytes, start, end, new byte[end - start], 0, end - start)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the damaged entry at this offset was written to its end. Then data reaches as far as its length says, or its checksum fits
     * once the length is corrected. A checksum may end in zeros.
     */
    boolean isWholeEntry(int offset) {
        int claimedEnd = frameAt(offset).end();
        if (claimedEnd < dataEnd && beginsLikeAnEntry(offset) && !hasUnwrittenSector(offset, claimedEnd)) {
            return true;
        }
        for (int end = dataEnd; end < dataEnd + CHECKSUM_BYTES && end <= bytes.length; end++) {
            if (claimedEnd == end || hasDamagedLength(offset, end)) {
                return !hasUnwrittenSector(offset, end);
            }
        }
        return false;
    }

    private boolean hasDamagedLength(int offset, int end) {
        for (int lengthBytes = 1; lengthBytes <= MAX_LENGTH_BYTES; lengthBytes++) {
            int length = end - CHECKSUM_BYTES - offset - lengthBytes;
            if (length > 0 && CodedOutputStream.computeUInt32SizeNoTag(length) == lengthBytes) {
                CRC32C checksum = new CRC32C();
                for (int rest = length; rest > 0; rest >>>= 7) {
                    checksum.update(rest < 0x80 ? rest : rest | 0x80);
                }
                return matches(checksum, offset + lengthBytes, end);
            }
        }
        return false;
    }

    private Optional<LogEntryProto> entryAt(int offset) throws IOException {
        Frame frame = frameAt(offset);
        int length = frame.end() - CHECKSUM_BYTES - frame.message();
        return length > 0 && frame.end() <= bytes.length && matches(new CRC32C(), offset, frame.end())
                ? Optional.of(LogEntryProto.parser().parseFrom(bytes, frame.message(), length))
                : Optional.empty();
    }

    /** Adds the bytes up to the checksum that ends here, and compares. */
    private boolean matches(CRC32C checksum, int from, int end) {
        checksum.update(bytes, from, end - CHECKSUM_BYTES - from);
        return (int) checksum.getValue() == ByteBuffer.wrap(bytes).getInt(end - CHECKSUM_BYTES);
    }

    private Frame frameAt(int offset) {
        int message = afterVarint(offset, MAX_LENGTH_BYTES);
        int length = 0;
        for (int at = message - 1; at >= offset; at--) {
            length = length << 7 | (byteAt(at) & 0x7f);
        }
        return new Frame(message, message + length + CHECKSUM_BYTES);
    }

    /** Spares a search a checksum at nearly every offset. */
    private boolean beginsLikeAnEntry(int offset) {
        int message = afterVarint(offset, MAX_LENGTH_BYTES);
        return byteAt(message) == TERM_TAG && byteAt(afterVarint(message + 1, MAX_TERM_BYTES)) == INDEX_TAG;
    }

    private int afterVarint(int offset, int maxBytes) {
        int last = offset;
        while (byteAt(last) < 0 && last < offset + maxBytes - 1) {
            last++;
        }
        return last + 1;
    }

    private byte byteAt(int offset) {
        return offset < bytes.length ? bytes[offset] : 0;
    }
}
