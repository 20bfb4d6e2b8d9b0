package io.muster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.muster.core.CoordinatorConfig;
import io.muster.raft.FatalHandler;
import io.muster.raft.RaftConfig;
import io.muster.raft.RaftMember;
import io.muster.raft.RatisNode;
import io.muster.runtime.ClusterIdentity;
import io.muster.session.ConnectedGateway;
import io.muster.session.CoordinatorSession;
import io.muster.session.GatewayPresence;
import io.muster.session.ShardLeadership;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with three shards in this process, on real Ratis. */
@Timeout(180)
@Tag("full")
final class LeaderSpreadTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<String> IDS = List.of("n1", "n2", "n3");

    private final Map<String, SpreadingNode> nodes = new ConcurrentHashMap<>();
    private final List<String> fatal = new CopyOnWriteArrayList<>();
    private final ExecutorService starts = Executors.newCachedThreadPool();

    @TempDir
    Path dir;

    private record SpreadingNode(RatisNode raft, NodeShards shards, LeaderSpread spread) {
        void stop() throws IOException {
            spread.close();
            shards.close();
            raft.close();
        }
    }

    @AfterEach
    void stop() throws IOException {
        starts.shutdownNow();
        for (SpreadingNode node : nodes.values()) {
            node.stop();
        }
    }

    @Test
    void leaders_spreadOverTheNodes_outlastAFailedTransfer_andReturnAfterARestart() throws Exception {
        // Given
        List<RaftMember> members = startAll();
        awaitOneShardEach();

        // When
        stopSecondNodeDuringATransferToIt();
        await().atMost(PATIENCE).until(() -> led("n1").contains(1) || led("n3").contains(1));
        assertThat(nodes.get("n1").raft().transfers(0).readySuccessor("n2")).isEmpty();
        start("n2", members);

        // Then
        awaitOneShardEach();
        assertThat(fatal).isEmpty();
    }

    /** Stops n2 after n1 has chosen it as a successor. The transfer fails, and n1 must call its gateway back. */
    private void stopSecondNodeDuringATransferToIt() {
        NodeShards leader = nodes.get("n1").shards();
        SuccessorStopper gateway = new SuccessorStopper();
        var unused = CoordinatorSession.open(gateway, leader.gateways(), leader);
        // A transfer to a lagging successor has no drain. The shard then returns, and is transferred again.
        await().atMost(PATIENCE)
                .pollInSameThread()
                .until(() -> catchThrowable(() -> leader.transferLeadership(0, "n2")) instanceof IOException
                        && !nodes.containsKey("n2"));
        await("the gateway is called back").atMost(PATIENCE).until(() -> gateway.sendsHere);
    }

    /** A gateway that stops n2 when a transfer on the test's thread tells it to keep its requests. */
    private final class SuccessorStopper implements ConnectedGateway {
        private final Thread test = Thread.currentThread();
        private volatile boolean sendsHere;

        @Override
        public void leadership(ShardLeadership leadership) {
            if (leadership.shard() != 0) {
                return;
            }
            sendsHere = leadership.here();
            if (!leadership.here() && Thread.currentThread().equals(test) && nodes.containsKey("n2")) {
                assertThatCode(nodes.remove("n2")::stop).doesNotThrowAnyException();
            }
        }

        @Override
        public String gatewayId() {
            return "gateway";
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void ownedGroups(OwnedChange change) {}

        @Override
        public void claim(RequestedClaim task) {}

        @Override
        public void topics(LeasedWatch watch) {}

        @Override
        public void look(TopicLook look) {}

        @Override
        public void liveGateways(List<GatewayPresence> gateways) {}
    }

    private List<RaftMember> startAll() throws Exception {
        List<RaftMember> members = members();
        for (Future<SpreadingNode> started :
                IDS.stream().map(id -> starts.submit(() -> start(id, members))).toList()) {
            started.get();
        }
        return members;
    }

    private void awaitOneShardEach() {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(IDS.stream().map(this::led).toList())
                        .isEqualTo(List.of(List.of(0), List.of(1), List.of(2))));
    }

    private List<Integer> led(String id) {
        return nodes.get(id).shards().led();
    }

    private SpreadingNode start(String id, List<RaftMember> members) throws IOException {
        FatalHandler onFatal = (reason, cause) -> fatal.add(reason + ": " + cause);
        RaftConfig config = new RaftConfig(
                new RaftConfig.Cluster("test", 3, null, members),
                new RaftConfig.Self(id, Files.createDirectories(dir.resolve(id)), ""),
                new RaftConfig.Pace(500, 1_000, true, true, false, 1_000),
                Set.of());
        RatisNode raft = RatisNode.start(config, onFatal);
        NodeShards shards = new NodeShards(
                new NodeConfig(id, new ClusterIdentity("test", "", 3, IDS), false, CoordinatorConfig.defaults("test")),
                onFatal);
        SpreadingNode node = new SpreadingNode(raft, shards, new LeaderSpread(raft, shards));
        nodes.put(id, node);
        shards.attach(raft);
        node.spread().start(Duration.ofMillis(250));
        return node;
    }

    private static List<RaftMember> members() {
        return List.of(member("n1"), member("n2"), member("n3"));
    }

    private static RaftMember member(String id) {
        return new RaftMember(id, "127.0.0.1:" + TestPorts.findOne());
    }
}
