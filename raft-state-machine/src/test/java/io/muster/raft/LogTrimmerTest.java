package io.muster.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.core.CommonRecord;
import io.muster.disk.DiskLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogTrimmerTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String MEGABYTE = "x".repeat(1 << 20);

    @TempDir
    Path dir;

    private NodesInProcess nodes;

    @BeforeEach
    void found() throws IOException {
        nodes = NodesInProcess.found(dir, 3);
    }

    @AfterEach
    void close() throws IOException {
        nodes.close();
        assertThat(nodes.fatal()).isEmpty();
    }

    @Test
    void fewLargeEntries_areTrimmed_thoughAMemberIsAway() throws IOException {
        // Given
        String away = nodes.follower();
        nodes.write(1);
        nodes.stop(away);
        List<String> live = nodes.ids().stream().filter(id -> !id.equals(away)).toList();
        live.forEach(id -> nodes.node(id).limitLogs(DiskLimits.SMALLEST_LOG_BYTES));

        // When fewer entries than the snapshot threshold exceed the limit
        for (int i = 0; i < 12; i++) {
            nodes.write(new CommonRecord.ConfigsSet(new TreeMap<>(Map.of("large" + i, MEGABYTE.repeat(3)))));
        }

        // Then
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(live).allSatisfy(id -> {
                    assertThat(nodes.node(id).sizes(0).logBytes()).isBetween(1L, DiskLimits.SMALLEST_LOG_BYTES);
                    assertThat(nodes.node(id).sizes(0).snapshotBytes()).isPositive();
                }));
        nodes.start(away);
        nodes.awaitEqualStores();
    }

    /** The leader no longer has the entry that precedes the first one that it must send. */
    @Test
    void member_whoseLogEndsWhereTheLeadersBegins_catchesUp() throws IOException {
        // Given a new term, which begins a new segment
        nodes.write(1);
        nodes.awaitEqualStores();
        String away = nodes.leader();
        nodes.kill(away);
        nodes.write(2);
        nodes.write(3);
        nodes.write(4);

        // When
        RatisNode leader = nodes.node(nodes.leader());
        leader.takeSnapshot(0);
        await().atMost(LIMIT).until(() -> leader.division(0).getRaftLog().getStartIndex() > 0);
        nodes.start(away);

        // Then
        nodes.awaitEqualStores();
    }
}
