package io.muster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ProposalOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RefusedEntryTest {
    @Test
    void entryThatCannotBeReadBack_isKnownNotToBeAppended_andTheLeaderGoesOn(@TempDir Path dir) throws IOException {
        try (NodesInProcess nodes = NodesInProcess.found(dir, 1)) {
            nodes.write(1);
            long term = nodes.term("n1");

            var outcome = nodes.node("n1").log(0).propose(new LogEntry(term, -1, List.of()));

            assertThat(outcome).succeedsWithin(Duration.ofSeconds(30)).isInstanceOf(ProposalOutcome.Unwritable.class);
            nodes.write(2);
            assertThat(nodes.term("n1")).isEqualTo(term);
        }
    }
}
