package io.muster.raft.config;

import static io.muster.support.ByteSizes.MEGABYTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.capacity.LiveHeap;
import io.muster.capacity.MemoryPlan;
import io.muster.core.limit.MessageSizeLimits;
import io.muster.raft.RatisNode;
import io.muster.raft.StandaloneNodes;
import io.muster.runtime.log.GroupBatch;
import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ProposalOutcome;
import io.muster.runtime.log.Token;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** One shard with what it would get as one of 64 in the default heap. */
@Tag("full")
@Isolated("It measures the heap.")
final class LogMemoryTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final MemoryPlan PLAN = new MemoryPlan(1024 * MEGABYTE, 64);

    @TempDir
    Path dir;

    private final ConcurrentLinkedQueue<String> fatal = new ConcurrentLinkedQueue<>();
    private final int port = TestPorts.findOne();
    private long sequence;

    @Test
    void log_thatGrowsAndEndsWithTheLargestEntry_leavesTheHeap_andOpensAgain() throws IOException {
        try (RatisNode node = start()) {
            long before = LiveHeap.bytes();

            // When
            for (int entry = 0; entry < 200; entry++) {
                write(node, 100_000);
            }
            write(node, MessageSizeLimits.DEFAULT.entryBytes() - 100);

            // Then
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThat(LiveHeap.bytes() - before).isLessThan(6 * MEGABYTE));
        }
        try (RatisNode node = start()) {
            write(node, 1);
        }
        assertThat(fatal).isEmpty();
    }

    private RatisNode start() throws IOException {
        RaftConfig config = new RaftConfig(
                new RaftConfig.Cluster("test", 1, null, List.of(new RaftMember("n1", "127.0.0.1:" + port, ""))),
                new RaftConfig.Self("n1", dir, ""),
                new RaftConfig.Timing(1_000, 2_000, false, false, false, 100_000),
                Set.of(),
                PLAN);
        RatisNode node = StandaloneNodes.start(config, (reason, cause) -> fatal.add(reason + ": " + cause));
        await("a leader that takes entries").atMost(TIMEOUT).untilAsserted(() -> write(node, 1));
        return node;
    }

    private void write(RatisNode node, int bytes) {
        GroupBatch batch = new GroupBatch("x".repeat(bytes), Token.NONE, List.of());
        LogEntry entry = new LogEntry(node.status(0).term(), ++sequence, List.of(batch));
        assertThat(node.log(0).propose(entry).join()).isInstanceOf(ProposalOutcome.Applied.class);
    }
}
