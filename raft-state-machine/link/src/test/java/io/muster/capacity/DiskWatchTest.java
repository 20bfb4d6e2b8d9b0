package io.muster.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.support.ByteSizes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DiskWatchTest implements DiskWatch.Space {
    private static final long MB = ByteSizes.MEGABYTE;
    private static final DiskLimits NO_WATERMARKS = new DiskLimits(0, 0, 0, MB);
    private static final int MAX_CHECKS = 1_000;

    private long freeMegabytes = 2_000;
    private boolean broken;

    @Override
    public long free() throws IOException {
        if (broken) {
            throw new IOException("made to fail");
        }
        return freeMegabytes * MB;
    }

    @Override
    public long total() {
        return 4_000_000 * MB;
    }

    @Test
    void check_reportsEachChangeOnce_andEndsAStateOnlyWellAboveItsWatermark() throws IOException {
        List<String> changes = new ArrayList<>();

        try (DiskWatch watch = new DiskWatch(Path.of("/data"), DiskLimits.defaults(total(), 1), 1, this)) {
            watch.listen(state -> changes.add(freeMegabytes + " " + state));
            for (long free : new long[] {1024, 1023, 1025, 1000, 255, 257, 1100, 1200, 63}) {
                freeMegabytes = free;
                watch.check();
            }
            broken = true;
            watch.check();

            assertThat(watch.stopReason())
                    .isEqualTo(
                            "the disk of /data has 63 MB free and needs 78 MB, since it fell below disk.stopBelowMegabytes (64 MB)");
        }

        assertThat(changes)
                .containsExactly(
                        "2000 OK", "1023 LOW", "255 REFUSING_NEW_GROUPS", "1100 LOW", "1200 OK", "63 STOPPING");
    }

    @Test
    void roomThatTheStopGivesBack_doesNotEndIt() throws IOException {
        int shards = 16;
        try (DiskWatch watch = new DiskWatch(Path.of("/data"), DiskLimits.defaults(total(), shards), shards, this)) {
            freeMegabytes = 63;
            watch.check();

            freeMegabytes += 5L * shards;
            assertThat(looksUntilRoom(watch)).isEqualTo(MAX_CHECKS);
            freeMegabytes = 200;
            assertThat(looksUntilRoom(watch)).isOne();
        }
    }

    @Test
    void failedWrite_withoutWatermarks_stopsUntilThereIsRoom() throws IOException {
        try (DiskWatch watch = new DiskWatch(Path.of("/data"), NO_WATERMARKS, 1, this)) {
            freeMegabytes = 0;
            assertThat(watch.stopIfFull(new IllegalStateException("division closed")))
                    .isTrue();

            freeMegabytes = 7;
            assertThat(looksUntilRoom(watch)).isEqualTo(MAX_CHECKS);
            freeMegabytes = 8;
            assertThat(looksUntilRoom(watch)).isOne();
        }
    }

    @Test
    void failedWrites_ofADiskThatShowsRoom_areTriedAgainEverMoreSlowly() throws IOException {
        try (DiskWatch watch = new DiskWatch(Path.of("/data"), NO_WATERMARKS, 1, this)) {
            List<Integer> pauses = new ArrayList<>();
            for (int i = 0; i < 7; i++) {
                watch.stopIfFull(new IOException("no flush", new IOException("Disk quota exceeded")));
                assertThat(watch.stopReason()).endsWith("a write failed: Disk quota exceeded");
                pauses.add(looksUntilRoom(watch));
            }

            assertThat(pauses).containsExactly(2, 4, 8, 16, 32, 64, 64);
        }
    }

    @Test
    void otherFailure_ofADiskWithRoom_doesNotStopTheCoordinator() throws IOException {
        try (DiskWatch watch = new DiskWatch(Path.of("/data"), NO_WATERMARKS, 1, this)) {
            assertThat(watch.stopIfFull(new IOException("Input/output error"))).isFalse();
            assertThat(watch.stopIfFull(null)).isFalse();
            assertThat(watch.reading().state()).isEqualTo(DiskState.OK);
        }
    }

    private static int looksUntilRoom(DiskWatch watch) {
        int checks = 0;
        for (; checks < MAX_CHECKS && watch.reading().state() == DiskState.STOPPING; checks++) {
            watch.check();
        }
        return checks;
    }

    @Test
    void defaults_ofASmallDisk_areSharesOfIt() {
        assertThat(DiskLimits.defaults(1000 * MB, 2)).isEqualTo(new DiskLimits(200 * MB, 100 * MB, 50 * MB, 125 * MB));
        assertThat(DiskLimits.defaults(100 * MB, 64).logBytes()).isEqualTo(DiskLimits.MIN_LOG_BYTES);
    }

    @Test
    void watermarksOfZero_areOff() {
        assertThat(new DiskLimits(0, 0, 0, MB).stateAt(0)).isEqualTo(DiskState.OK);
    }

    @Test
    void sizes_readWell() {
        assertThat(Stream.of(0L, 1023L, 1536L, 64 * MB, 4_000_000 * MB).map(ByteSizes::text))
                .containsExactly("0 B", "1023 B", "1.5 kB", "64 MB", "3.8 TB");
    }
}
