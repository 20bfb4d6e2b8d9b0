package io.muster.admin.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.muster.admin.IdleNode;
import io.muster.admin.call.CallThreads;
import io.muster.admin.call.WorkLimit;
import io.muster.rpc.GatewayStream;
import io.muster.rpc.RecordedFrames;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.Wire;
import io.muster.runtime.query.ClaimCounts;
import io.muster.session.ConnectedGateways;
import io.muster.session.GatewayWarning;
import io.muster.session.OneShard;
import io.muster.support.Scheduler;
import io.muster.wire.WarningCodec;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What one node says of itself. */
class NodeStatusCallsTest {
    private final CountDownLatch digested = new CountDownLatch(1);
    private final Scheduler timer = new Scheduler("timer");
    private final WorkLimit limit = new WorkLimit("status", 2);
    private final WorkLimit digestLimit = new WorkLimit("digest", 1);
    private final ConnectedGateways gateways = new ConnectedGateways(new OneShard(), timer);
    private final CompletableFuture<Optional<ClaimCounts>> claims = new CompletableFuture<>();
    private final NodeStatusCalls states = new NodeStatusCalls(
            OneShard.NODE, new SlowlyDigested(), new AdminPeers(List.of(), null), gateways, limit, digestLimit);

    @AfterEach
    void stop() {
        digested.countDown();
        limit.close();
        digestLimit.close();
        timer.shutdownNow();
    }

    @Test
    void failureReason_ofAFailedConnection_isItsCause() {
        Status refused = Status.UNAVAILABLE
                .withDescription("io exception")
                .withCause(new ConnectException("finishConnect(..) failed with error(-111): Connection refused"));

        assertThat(NodeStatusCalls.failureReason(refused)).isEqualTo("Connection refused");
        assertThat(NodeStatusCalls.failureReason(
                        Status.UNAVAILABLE.withCause(new NoRouteToHostException("null: muster2/192.0.2.2:7070"))))
                .isEqualTo("no route to host");
        assertThat(NodeStatusCalls.failureReason(Status.UNAVAILABLE.withDescription("starting")))
                .isEqualTo("UNAVAILABLE: starting");
        assertThat(NodeStatusCalls.failureReason(Status.UNAVAILABLE)).isEqualTo("the call ended with UNAVAILABLE");
        assertThat(NodeStatusCalls.isTimeout(refused)).isFalse();
        assertThat(NodeStatusCalls.isTimeout(
                        refused.withCause(new ConnectException("connection timed out after 3000 ms"))))
                .isTrue();
    }

    @Test
    void nodeStatus_listsItsGatewaysWarnings() throws Exception {
        // Given
        GatewayStream gateway =
                new GatewayStream(new RecordedFrames(), gateways, new OneShard(), OneShard.NODE, Runnable::run);
        gateway.onNext(OneShard.hello("gateway1"));

        // When
        gateway.onNext(Wire.GatewayFrame.newBuilder()
                .setTroubles(WarningCodec.encode(
                        List.of(new GatewayWarning(GatewayWarning.Kind.OTHER, "broker 7 is left out"))))
                .build());

        // Then
        assertThat(ask(false).get(30, TimeUnit.SECONDS).getGatewayTroublesList())
                .containsExactly("gateway1: broker 7 is left out");
        gateway.onCompleted();
        assertThat(ask(false).get(30, TimeUnit.SECONDS).getGatewayTroublesList())
                .isEmpty();
    }

    @Test
    void nodeStatus_isAnswered_whileStoresAreRead() throws Exception {
        // Given
        List<CompletableFuture<AdminWire.NodeState>> withDigests = List.of(ask(true), ask(true), ask(true));

        // When
        AdminWire.NodeState state = ask(false).get(30, TimeUnit.SECONDS);

        // Then
        assertThat(state.getReachable()).isTrue();
        assertThat(state.getShards(0).getStoreDigest()).isEmpty();
        assertThat(withDigests).noneMatch(CompletableFuture::isDone);
        digested.countDown();
        for (CompletableFuture<AdminWire.NodeState> each : withDigests) {
            assertThat(each.get(30, TimeUnit.SECONDS).getShards(0).getStoreDigest())
                    .isEqualTo("d0");
        }
    }

    @Test
    void nodeStatus_countsClaims() throws Exception {
        // When
        claims.complete(Optional.of(new ClaimCounts(3, 2, 1)));

        // Then
        assertThat(ask(false).get(30, TimeUnit.SECONDS).getShards(0).getClaims())
                .isEqualTo(AdminWire.ClaimCounts.newBuilder()
                        .setHeld(3)
                        .setWaiting(2)
                        .setInTrouble(1)
                        .build());
    }

    @Test
    void nodeStatus_ofABusyShard_leavesClaimsOut() throws Exception {
        assertThat(ask(false).get(30, TimeUnit.SECONDS).getShards(0).hasClaims())
                .isFalse();
    }

    private CompletableFuture<AdminWire.NodeState> ask(boolean digests) {
        return CallThreads.start(() -> states.ofThisNode(digests));
    }

    /** A node whose store is so large that its digest waits for the test. */
    private final class SlowlyDigested extends IdleNode {
        @Override
        public List<ShardState> shardStates() {
            return List.of(new ShardState(0, "LEADER", "node1", 1, 2, 2, -1, 1, 0));
        }

        @Override
        public CompletableFuture<Optional<ClaimCounts>> countClaims(int shard) {
            return claims;
        }

        @Override
        public String storeDigest(int shard) {
            try {
                digested.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return "d" + shard;
        }
    }
}
