package io.muster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.raft.peer.RaftMessages;
import io.muster.support.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A peer sends a snapshot while a shard starts: Ratis has the division, but has not read its term and vote yet. */
@Timeout(120)
@Tag("full")
final class StartingShardTest {
    private static final long SENDERS_TERM = 1_000;

    @TempDir
    private Path dir;

    private final List<Status.Code> answers = new CopyOnWriteArrayList<>();
    private NodesInProcess nodes;

    @BeforeEach
    void prepare() throws IOException {
        nodes = NodesInProcess.prepare(dir, 3);
    }

    @AfterEach
    void close() throws IOException {
        nodes.close();
        assertThat(nodes.fatal()).isEmpty();
    }

    @Test
    void snapshot_atTheFirstStart_isRefused() {
        assertRefusedDuring(nodes::startAll);
    }

    @Test
    void snapshot_whileAWipedNodeJoins_isRefused() throws IOException {
        foundAndStopOne();
        FileTrees.delete(nodes.directory("n1"));

        assertRefusedDuring(() -> nodes.start("n1"));
    }

    @Test
    void snapshot_atARestartWithoutTermAndVote_isRefused() throws IOException {
        foundAndStopOne();
        nodes.emptyMetadata("n1");

        assertRefusedDuring(() -> nodes.start("n1"));
    }

    private void foundAndStopOne() throws IOException {
        nodes.startAll();
        nodes.write(1);
        nodes.awaitEqualStores();
        nodes.stop("n1");
    }

    private void assertRefusedDuring(Runnable start) {
        // When
        nodes.beforeOpen(this::sendSnapshot);
        start.run();

        // Then
        assertThat(answers).containsExactly(Status.Code.FAILED_PRECONDITION);
        nodes.write(2);
        nodes.awaitEqualStores();
        assertThat(nodes.node("n1").status(0).term()).isLessThan(SENDERS_TERM);
    }

    /** Sends until the port answers once. A node also opens its store before that, to check it. */
    private void sendSnapshot(String id) {
        if (!id.equals("n1") || !answers.isEmpty()) {
            return;
        }
        try (RaftMessages peer = new RaftMessages("n2", id, nodes.address(id))) {
            Status.Code answer = peer.beginSnapshot(0, SENDERS_TERM);
            if (answer != Status.Code.UNAVAILABLE) {
                answers.add(answer);
            }
        }
    }
}
