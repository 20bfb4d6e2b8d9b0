package io.muster.raft.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.muster.raft.NodesInProcess;
import io.muster.raft.RatisNode;
import io.muster.raft.config.RaftConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whom a leader hands over to if any successor will do. */
@Timeout(120)
@Tag("full")
final class LeaderTransfersTest {
    private static final String CLUSTER = "transfers";
    private static final String BEFORE_APPEND = "RaftServerImpl.appendEntries";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** No election timeout ends while a test holds the leader's messages back. */
    private static final RaftConfig.Timing SLOW = new RaftConfig.Timing(4_000, 8_000, true, false, false, 20);

    @TempDir
    private Path dir;

    @Test
    void moveTo_beforeAnyFollowerReportsACommit_movesTheLeadership() throws IOException {
        // Given
        CompletableFuture<Void> release = new CompletableFuture<>();
        holdCommitsUntil(release);
        try (NodesInProcess nodes = NodesInProcess.found(dir, 2, CLUSTER, SLOW)) {
            try {
                RatisNode leader = nodes.node(nodes.leader());
                String follower = nodes.follower();
                assertThat(commitsOf(leader.division(0))).containsExactly(0L, -1L);

                // When
                leader.transfers(0).moveTo("");

                // Then
                assertThat(leader.status(0).leaderId()).isEqualTo(follower);
            } finally {
                release.complete(null);
            }
        } finally {
            CodeInjectionForTesting.remove(BEFORE_APPEND);
        }
    }

    @Test
    void moveTo_withAStoppedFollowerThatLacksNothing_choosesTheOther() throws IOException {
        try (NodesInProcess nodes = NodesInProcess.found(dir, 3, "stopped-follower", SLOW)) {
            // Given
            RatisNode leader = nodes.node(nodes.leader());
            RaftServer.Division division = leader.division(0);
            await("equal commit indexes")
                    .atMost(LIMIT)
                    .until(() -> commitsOf(division).stream().distinct().count() == 1);
            nodes.stop(idOf(followersOf(division).get(0)));
            await("an answer of the other follower")
                    .atMost(LIMIT)
                    .until(
                            () -> followersOf(division),
                            both -> both.get(0).getLastRpcElapsedTimeMs()
                                    > both.get(1).getLastRpcElapsedTimeMs() + 100);
            String live = idOf(followersOf(division).get(1));

            // When
            leader.transfers(0).moveTo("");

            // Then
            assertThat(leader.status(0).leaderId()).isEqualTo(live);
        }
    }

    @Test
    void moveTo_onTheOnlyNode_fails() throws IOException {
        try (NodesInProcess nodes = NodesInProcess.found(dir, 1)) {
            LeaderTransfers transfers = nodes.node(nodes.leader()).transfers(0);

            assertThatThrownBy(() -> transfers.moveTo("")).hasMessage("shard 0 has no other member to lead it");
        }
    }

    /** Stalls the followers at every message that says that an entry is committed. */
    private static void holdCommitsUntil(CompletableFuture<Void> release) {
        ByteString group = RaftConfig.groupId(CLUSTER, 0).toByteString();
        CodeInjectionForTesting.put(BEFORE_APPEND, (local, remote, arguments) -> {
            AppendEntriesRequestProto request = (AppendEntriesRequestProto) arguments[1];
            if (request.getServerRequest().getRaftGroupId().getId().equals(group) && request.getLeaderCommit() >= 0) {
                release.join();
            }
            return true;
        });
    }

    /** The leader's own commit index, then those that its followers have reported. */
    private static List<Long> commitsOf(RaftServer.Division leader) {
        return leader.getCommitInfos().stream()
                .map(CommitInfoProto::getCommitIndex)
                .toList();
    }

    private static List<ServerRpcProto> followersOf(RaftServer.Division leader) {
        return leader.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
    }

    private static String idOf(ServerRpcProto follower) {
        return follower.getId().getId().toStringUtf8();
    }
}
