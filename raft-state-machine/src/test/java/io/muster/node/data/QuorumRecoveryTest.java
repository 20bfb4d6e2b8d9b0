package io.muster.node.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.ClusterIdentity;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.raft.RatisNode;
import io.muster.raft.StandaloneNodes;
import io.muster.raft.apply.StoredGroups;
import io.muster.raft.config.RaftConfig;
import io.muster.raft.config.RaftMember;
import io.muster.raft.join.SurvivingShards;
import io.muster.runtime.log.GroupBatch;
import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ShardChange;
import io.muster.runtime.log.Token;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Recoveries of a data directory whose only group is in the log, and in no store or snapshot. */
@Timeout(120)
final class QuorumRecoveryTest {
    private static final ClusterIdentity CLUSTER = new ClusterIdentity("test", "", 1, List.of("n1"));

    private final List<String> fatal = new CopyOnWriteArrayList<>();

    @TempDir
    private Path dir;

    @Test
    void recovery_thatIsInterrupted_keepsTheNodeFromStarting_andCanBeRepeatedAtAnotherAddress() throws Exception {
        // Given
        MembershipConfig moved = config(crashedDirectory());
        try (SurvivingShards shards = SurvivingShards.read(moved.dataDirectory(), CLUSTER)) {
            shards.moveAway();
        }
        Files.createDirectories(moved.dataDirectory().resolve("raft").resolve("half-written"));
        assertThatThrownBy(() -> start(moved)).hasMessageContaining("repeat 'muster nodes recover'");

        // When
        try (QuorumRecovery recovery = QuorumRecovery.prepare(moved)) {
            assertThat(recovery.shards())
                    .extracting(QuorumRecovery.Shard::groups)
                    .containsExactly(1);
            assertThat(recovery.run().resolve("raft")).isNotEmptyDirectory();
        }

        // Then
        try (ClusterMembership membership = ClusterMembership.check(moved);
                RatisNode node = start(moved)) {
            membership.adoptStoredIdentity(node);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> node.status(0).role().equals("LEADER"));
            assertThat(node.incarnation()).isNotIn("", "first");
            assertThat(membership.identity().nodes().current().incarnations())
                    .containsExactly("first", node.incarnation());
            assertThat(new StoredGroups(() -> node.store(0)).history("g"))
                    .singleElement()
                    .asString()
                    .contains("recovered from node n1");
        }
        assertThat(fatal).isEmpty();
    }

    @Test
    void recovery_ofAnEmptyDirectory_isRefused_andLeavesItEmpty() throws IOException {
        MembershipConfig empty = config(dir);

        assertThatThrownBy(() -> QuorumRecovery.prepare(empty)).hasMessage("this node holds nothing of shard 0");
        assertThat(dir).isEmptyDirectory();
    }

    /** The log of a running node, as kill -9 leaves it. */
    private Path crashedDirectory() throws IOException {
        Path live = Files.createDirectory(dir.resolve("live"));
        Path crashed = Files.createDirectory(dir.resolve("crashed"));
        try (RatisNode node = start(config(live))) {
            await().atMost(Duration.ofSeconds(30)).until(() -> {
                node.log(0).propose(founding(node.status(0).term())).join();
                return node.identity(0).isPresent();
            });
            try (Stream<Path> files = Files.walk(live.resolve("raft"))) {
                for (Path file : files.toList()) {
                    Files.copy(file, crashed.resolve(live.relativize(file)));
                }
            }
        }
        return crashed;
    }

    private static LogEntry founding(long term) {
        GroupBatch group = new GroupBatch("g", Token.NONE, List.of(new ConsumerGroupRecord.GroupSet(7, 7, 0)));
        return new LogEntry(term, 1, List.of(group), new ShardChange(0, "mark", CLUSTER.of("first")));
    }

    private RatisNode start(MembershipConfig node) throws IOException {
        RaftConfig config = new RaftConfig(
                new RaftConfig.Cluster("test", 1, null, node.members()),
                new RaftConfig.Self("n1", node.dataDirectory(), ""),
                new RaftConfig.Timing(300, 600, true, false, false, 1_000),
                Set.of());
        return StandaloneNodes.start(config, (reason, cause) -> fatal.add(reason));
    }

    private static MembershipConfig config(Path directory) {
        return new MembershipConfig(
                "n1", directory, CLUSTER, List.of(new RaftMember("n1", "127.0.0.1:" + TestPorts.findOne(), "")));
    }
}
