package io.muster.raft.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.raft.files.LogDamage.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Segments that Ratis has written, as a power cut or a failing disk leaves them. */
final class LogDamageTest {
    private static final int SECTOR = 512;
    private static final int HEADER = 8;
    private static final int FIRST = 10;
    private static final String OPEN = "log_inprogress_" + FIRST;
    private static final String NONE = "none";

    private final Random random = new Random(1);

    /** Where each entry begins, and where the last one ends. */
    private final List<Integer> offsets = new ArrayList<>();

    @TempDir
    private Path dir;

    @Test
    void batch_withAnyOfItsSectorsUnwritten_isCutAtItsFirstIncompleteEntry() throws IOException {
        byte[] whole = segment(100, 900, 300, 40, 1_200, 200);
        int synced = offsets.get(1);
        int sectors = offsets.get(6) / SECTOR + 1;

        for (int unwritten = 1; unwritten < 1 << sectors; unwritten++) {
            byte[] torn = whole.clone();
            for (int sector = 0; sector < sectors; sector++) {
                if ((unwritten >> sector & 1) == 1) {
                    Arrays.fill(torn, Math.max(synced, sector * SECTOR), (sector + 1) * SECTOR, (byte) 0);
                }
            }
            assertIsCutAfter(entriesBefore(Arrays.mismatch(whole, torn)), torn);
        }
    }

    @Test
    void write_thatStopsInALengthOrTheHeader_isCut_whetherZerosFollowOrTheFileEnds() throws IOException {
        byte[] whole = segment(5, 130);

        for (int length = 0; length < offsets.get(2); length += length < offsets.get(1) + 8 ? 1 : 16) {
            byte[] written = Arrays.copyOf(whole, length);
            assertIsCutAfter(entriesBefore(length), written);
            // With a part of its checksum, an entry looks whole. A disk tears it there only between two sectors.
            if (entriesBefore(length + Integer.BYTES - 1) == entriesBefore(length)) {
                assertIsCutAfter(entriesBefore(length), Arrays.copyOf(written, whole.length));
            }
        }
    }

    @Test
    void garbage_afterTheLastEntry_isCut() throws IOException {
        byte[] torn = segment(50, 50);
        byte[] garbage = new byte[3_000];
        random.nextBytes(garbage);
        System.arraycopy(garbage, 0, torn, offsets.get(2), garbage.length);

        assertThat(found(OPEN, torn)).isEqualTo("TORN 12");
        assertIsCutAfter(2, torn);
    }

    @Test
    void flippedBit_anywhere_isNeverTakenForATornWrite() throws IOException {
        byte[] whole = segment(5, 130, 130);

        for (int offset = 0; offset < offsets.get(3); offset++) {
            int entry = entriesBefore(offset);
            for (int bit : new int[] {0x01, 0x80}) {
                byte[] damaged = whole.clone();
                damaged[offset] ^= (byte) bit;
                assertThat(found(OPEN, damaged))
                        .as("byte %s", offset)
                        .isEqualTo((entry == 2 ? Kind.MAYBE_SYNCED : Kind.SYNCED) + " " + (FIRST + entry));
            }
        }
    }

    @Test
    void damage_toSeveralLastEntries_isNeverTakenForATornWrite() throws IOException {
        byte[] whole = segment(600, 100, 100, 100);
        byte[] twoFlips = whole.clone();
        twoFlips[offsets.get(2) + 50] ^= 1;
        twoFlips[offsets.get(3) + 50] ^= 1;
        byte[] foreignSector = whole.clone();
        Arrays.fill(foreignSector, SECTOR, 2 * SECTOR, (byte) 0xFF);

        assertThat(List.of(found(OPEN, twoFlips), found(OPEN, foreignSector)))
                .containsExactly("MAYBE_SYNCED 12", "MAYBE_SYNCED 10");
    }

    @Test
    void zeros_beforeMoreEntriesThanOneSyncHolds_orInPlaceOfTheHeader_areDamage() throws IOException {
        int[] sizes = new int[140];
        Arrays.fill(sizes, 600);
        byte[] whole = segment(sizes);

        assertThat(found(OPEN, withZeroSectorAt(whole, offsets.get(12)))).isEqualTo("TORN 22");
        assertThat(found(OPEN, withZeroSectorAt(whole, offsets.get(11)))).isEqualTo("SYNCED 21");
        assertThat(found(OPEN, withZeroSectorAt(Arrays.copyOf(whole, offsets.get(3)), 0)))
                .isEqualTo("SYNCED 10");
    }

    @Test
    void closedSegment_isNeverCut() throws IOException {
        byte[] whole = segment(600, 600);
        String closed = "log_10-11";

        assertThat(found(closed, whole)).isEqualTo(NONE);
        assertThat(found(closed, Arrays.copyOf(whole, offsets.get(2) - 100))).isEqualTo("SYNCED 11");
        assertThat(found(closed, Arrays.copyOf(whole, offsets.get(1)))).isEqualTo(NONE);
        Files.write(dir.resolve("log_inprogress_12"), Arrays.copyOf(whole, HEADER));
        assertThat(found(closed, Arrays.copyOf(whole, offsets.get(1)))).isEqualTo("SYNCED 11");
        assertThat(new RaftLogFiles(dir).damageAfter(11)).isEmpty();
    }

    @Test
    void closedSegment_thatWasTruncatedAndNotRenamed_isSound_andGetsItsName() throws IOException {
        byte[] whole = segment(600, 600);
        Files.write(dir.resolve("log_10-14"), whole);
        new RaftLogFiles(dir).finishTruncations();
        assertThat(dir.resolve("log_10-11")).hasBinaryContent(whole);

        // An older release has gone on without renaming it.
        Files.delete(dir.resolve("log_10-11"));
        Files.write(dir.resolve("log_inprogress_12"), Arrays.copyOf(whole, HEADER));
        assertThat(found("log_10-14", whole)).isEqualTo(NONE);
        new RaftLogFiles(dir).finishTruncations();
        assertThat(dir.resolve("log_10-11")).hasBinaryContent(whole);
    }

    private void assertIsCutAfter(int entries, byte[] torn) throws IOException {
        Path file = dir.resolve(OPEN);
        assertThat(found(OPEN, torn)).isIn(NONE, "TORN " + (FIRST + entries));
        for (LogDamage tail : new RaftLogFiles(dir).damageAfter(-1).stream().toList()) {
            tail.cutOff();
        }
        assertThat(file.toFile().length() > 0 ? entriesByRatis(file) : 0).isEqualTo(entries);
    }

    private static int entriesByRatis(Path file) throws IOException {
        return LogSegment.readSegmentFile(
                file.toFile(),
                LogSegmentPath.matchLogSegment(file).getStartEnd(),
                SizeInBytes.ONE_MB,
                CorruptionPolicy.EXCEPTION,
                null,
                null);
    }

    private String found(String name, byte[] content) throws IOException {
        Files.write(dir.resolve(name), content);
        return new RaftLogFiles(dir)
                .damageAfter(-1)
                .map(damage -> damage.kind() + " " + damage.at().index())
                .orElse(NONE);
    }

    private int entriesBefore(int offset) {
        return (int) offsets.stream().skip(1).filter(end -> end <= offset).count();
    }

    private static byte[] withZeroSectorAt(byte[] whole, int offset) {
        byte[] damaged = whole.clone();
        Arrays.fill(damaged, offset, (offset / SECTOR + 1) * SECTOR, (byte) 0);
        return damaged;
    }

    /** Entries with payloads of these sizes, and zeros after them. */
    private byte[] segment(int... sizes) throws IOException {
        Path file = dir.resolve("written");
        offsets.add(HEADER);
        try (SegmentedRaftLogOutputStream out =
                new SegmentedRaftLogOutputStream(file.toFile(), false, 1 << 20, SECTOR, ByteBuffer.allocate(1 << 20))) {
            for (int i = 0; i < sizes.length; i++) {
                byte[] payload = new byte[sizes[i]];
                random.nextBytes(payload);
                LogEntryProto entry = LogEntryProto.newBuilder()
                        .setTerm(3)
                        .setIndex(FIRST + i)
                        .setStateMachineLogEntry(
                                StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(payload)))
                        .build();
                out.write(entry);
                int length = entry.getSerializedSize();
                offsets.add(offsets.get(i) + (length < 128 ? 1 : 2) + length + Integer.BYTES);
            }
        }
        byte[] written = Files.readAllBytes(file);
        assertThat(written).hasSize(offsets.get(sizes.length));
        return Arrays.copyOf(written, written.length + 8 * SECTOR);
    }
}
