package io.muster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ReplicatedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keep-alives wait for this confirmation, so it must not wait for other groups' changes. */
final class LeadershipConfirmationTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void leadership_isConfirmed_whileAnEntryIsBeingApplied(@TempDir Path dir) throws IOException {
        CompletableFuture<Boolean> applying = new CompletableFuture<>();
        CompletableFuture<Boolean> mayApply = new CompletableFuture<>();
        try (NodesInProcess nodes = NodesInProcess.found(dir, 1)) {
            // Given
            nodes.write(1);
            long term = nodes.term("n1");
            ReplicatedLog log = nodes.node("n1").log(0);
            nodes.beforeApply(() -> {
                applying.complete(true);
                mayApply.join();
            });
            var proposal = log.propose(new LogEntry(term, 100, List.of()));

            // When, then
            try {
                assertThat(applying).succeedsWithin(LIMIT);
                assertThat(log.confirmLeadership(term)).succeedsWithin(LIMIT).isEqualTo(true);
            } finally {
                mayApply.complete(true);
            }
            assertThat(proposal).succeedsWithin(LIMIT);
        }
    }
}
