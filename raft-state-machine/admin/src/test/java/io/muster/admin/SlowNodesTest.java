package io.muster.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.grpc.stub.StreamObserver;
import io.muster.rpc.RpcServer;
import io.muster.rpc.client.AdminPeers.Peer;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.CheckResult;
import io.muster.rpc.proto.AdminWire.ClusterStatusRequest;
import io.muster.rpc.proto.AdminWire.DiagnoseRequest;
import io.muster.rpc.proto.AdminWire.NodeFactsRequest;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.rpc.proto.AdminWire.NodeStatusRequest;
import io.muster.support.Scheduler;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Node a collects the status of nodes that take real seconds to answer. */
@Tag("full")
class SlowNodesTest {
    private static final long SLOW_MILLIS = 3_500;
    private static final long NEVER_MILLIS = TimeUnit.HOURS.toMillis(1);

    private final Scheduler timer = new Scheduler("answers");
    private final List<RpcServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        timer.shutdownNow();
        servers.forEach(RpcServer::close);
    }

    @Test
    void doctor_withALongDeadline_waitsForASlowNode() throws IOException {
        try (AdminNode a = new AdminNode("a", "b", answering("a", 0), answering("b", SLOW_MILLIS))) {
            assertThat(a.stub().diagnose(DiagnoseRequest.getDefaultInstance()).getResultsList())
                    .extracting(CheckResult::getSummary)
                    .noneMatch(summary -> summary.matches("b .*not answer.*"));
        }
    }

    @Test
    void status_ofANodeThatIsSlowItself_blamesNobody() throws IOException {
        try (AdminNode a = new AdminNode("a", "b", answering("a", SLOW_MILLIS), answering("b", SLOW_MILLIS))) {
            assertThat(statusAt(a)).hasSize(2).allMatch(NodeState::getReachable);
        }
    }

    @Test
    void status_tellsSlowNodesFromSilentAndDeadOnes() throws IOException {
        try (AdminNode b = new AdminNode("b", "leader")) {
            b.liveFollowers = Set.of("follower", "dead");
            // The first call loads classes, for which the collecting node would not wait.
            var _ = b.stub().nodeStatus(NodeStatusRequest.getDefaultInstance());
            try (AdminNode a = new AdminNode(
                    "a",
                    "leader",
                    b.peer(),
                    new Peer("dead", "127.0.0.1", TestPorts.findOne()),
                    answering("follower", NEVER_MILLIS),
                    answering("leader", NEVER_MILLIS),
                    answering("silent", NEVER_MILLIS))) {
                assertThat(statusAt(a))
                        .extracting(
                                NodeState::getNodeId,
                                NodeState::getReachable,
                                NodeState::getTimedOut,
                                NodeState::getSlow)
                        .containsExactly(
                                tuple("b", true, false, false),
                                tuple("dead", false, false, false),
                                tuple("follower", false, true, true),
                                tuple("leader", false, true, true),
                                tuple("silent", false, true, false));
            }
        }
    }

    private static List<NodeState> statusAt(AdminNode node) {
        return node.stub()
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .clusterStatus(ClusterStatusRequest.getDefaultInstance())
                .getNodesList();
    }

    private Peer answering(String id, long afterMillis) throws IOException {
        RpcServer server = new RpcServer(0, List.of(new AdminServiceGrpc.AdminServiceImplBase() {
            @Override
            public void nodeStatus(NodeStatusRequest request, StreamObserver<NodeState> out) {
                timer.after(afterMillis, () -> {
                    out.onNext(NodeState.newBuilder().setNodeId(id).build());
                    out.onCompleted();
                });
            }

            @Override
            public void nodeFacts(NodeFactsRequest request, StreamObserver<NodeFactsResponse> out) {
                out.onNext(NodeFactsResponse.getDefaultInstance());
                out.onCompleted();
            }
        }));
        servers.add(server);
        return new Peer(id, "127.0.0.1", server.port());
    }
}
