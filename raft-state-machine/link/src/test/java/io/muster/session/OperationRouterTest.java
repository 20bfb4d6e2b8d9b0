package io.muster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.FeatureLevel;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimMarks;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.rpc.RecordedFrames;
import io.muster.rpc.proto.Wire;
import io.muster.support.Scheduler;
import io.muster.wire.RandomValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How broker operations go to gateways, and what comes back. */
class OperationRouterTest {
    private final Scheduler timer = new Scheduler("timer");
    private final List<ConnectedGateway> streams = new CopyOnWriteArrayList<>();
    private final FailingMarks shard = new FailingMarks();
    private final OperationRouter claims = new OperationRouter(streams, any -> false, timer, shard);
    private final List<BrokerOutcome> reported = new ArrayList<>();

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void start_withoutAGateway_isUnavailable() {
        claims.start("g", operation(), reported::add);

        assertThat(reported)
                .hasOnlyElementsOfType(BrokerOutcome.Unavailable.class)
                .hasSize(1);
        assertThat(timer.getQueue()).isEmpty();
    }

    @Test
    void start_whereTheMarksCannotBeRead_isUnavailable_andLeavesNothing() {
        // Given
        shard.failure = new IllegalStateException("the store is closed");
        RecordedFrames gateway = gateway("a");

        // When
        claims.start("g", operation(), reported::add);

        // Then
        assertThat(reported)
                .hasOnlyElementsOfType(BrokerOutcome.Unavailable.class)
                .hasSize(1);
        assertThat(requests(gateway)).isEmpty();
        assertThat(timer.getQueue()).isEmpty();
    }

    @Test
    void gateways_shareTheOperations() {
        // Given
        RecordedFrames first = gateway("a");
        RecordedFrames second = gateway("b");

        // When
        for (int i = 0; i < 4; i++) {
            claims.start("g" + i, operation(), reported::add);
        }

        // Then
        assertThat(requests(first)).hasSize(2);
        assertThat(requests(second)).hasSize(2);
    }

    @Test
    void gateway_thatDoesNotKeepUp_getsNoOperation() {
        // Given
        RecordedFrames slow = gateway("a");
        slow.ready = false;
        RecordedFrames ready = gateway("b");

        // When
        claims.start("g", operation(), reported::add);

        // Then
        assertThat(requests(slow)).isEmpty();
        assertThat(requests(ready)).hasSize(1);
    }

    @Test
    void report_endsItsOperation_once() {
        // Given
        RecordedFrames gateway = gateway("a");
        claims.start("g", operation(), reported::add);
        long id = requests(gateway).get(0).getOperationId();

        // When
        report(0, id, new BrokerOutcome.Locked());
        report(0, id, new BrokerOutcome.Unavailable("no"));
        report(0, id, new BrokerOutcome.Unavailable("again"));

        // Then
        assertThat(reported).containsExactly(new BrokerOutcome.Locked(), new BrokerOutcome.Unavailable("no"));
        assertThat(timer.getQueue()).isEmpty();
    }

    @Test
    void prioritize_goesToTheGatewayThatHoldsTheJoin() {
        // Given
        RecordedFrames holder = gateway("a");
        RecordedFrames other = gateway("b");
        claims.start("g", new BrokerOperation.Join(1_000, true), reported::add);
        report(0, requests(holder).get(0).getOperationId(), new BrokerOutcome.Vacant(OffsetsDigest.EMPTY));

        // When
        claims.start("g", new BrokerOperation.Prioritize(), reported::add);

        // Then
        assertThat(requests(holder).get(1).getOperation().hasHurry()).isTrue();
        assertThat(requests(other)).isEmpty();
        assertThat(timer.getQueue()).hasSize(1);
    }

    @Test
    void prioritize_reportsOnlyWhileItsJoinRuns() {
        // Given
        RecordedFrames holder = gateway("a");
        BrokerOutcome provisional = new BrokerOutcome.Joined(new ClaimIdentity("first", 0), 1_000);
        for (String groupId : List.of("running", "ended")) {
            claims.start(groupId, new BrokerOperation.Join(1_000, true), outcome -> {});
            claims.start(groupId, new BrokerOperation.Prioritize(), reported::add);
        }
        report(0, requests(holder).get(2).getOperationId(), new BrokerOutcome.Unavailable("away"));

        // When
        report(0, requests(holder).get(1).getOperationId(), provisional);
        report(0, requests(holder).get(3).getOperationId(), provisional);

        // Then
        assertThat(reported).containsExactly(provisional);
    }

    @Test
    void producerFence_goesToOneGatewayAfterTheOther_untilOneKnowsWhoseTheTransactionIs() {
        // Given
        List<RecordedFrames> all = List.of(gateway("a"), gateway("b"), gateway("c"));
        claims.start("g", new RandomValues(0).next(BrokerOperation.FenceProducer.class), reported::add);

        // When
        report(0, requests(all.get(0)).get(0).getOperationId(), new BrokerOutcome.Present());
        report(1, requests(all.get(1)).get(0).getOperationId(), new BrokerOutcome.Absent());

        // Then
        assertThat(all).map(gateway -> requests(gateway).size()).containsExactly(1, 1, 0);
        assertThat(reported).containsExactly(new BrokerOutcome.Absent());
    }

    @Test
    void producerFence_goesOn_afterAGatewayThatFails() {
        List<RecordedFrames> all = List.of(gateway("a"), gateway("b"));
        claims.start("g", new RandomValues(0).next(BrokerOperation.FenceProducer.class), reported::add);

        report(0, requests(all.get(0)).get(0).getOperationId(), new BrokerOutcome.Unavailable("throttled"));
        report(1, requests(all.get(1)).get(0).getOperationId(), new BrokerOutcome.Absent());

        assertThat(reported).containsExactly(new BrokerOutcome.Absent());
    }

    @Test
    void producerFence_thatNoGatewayCanProve_ends() {
        // Given
        RecordedFrames only = gateway("a");
        claims.start("g", new RandomValues(0).next(BrokerOperation.FenceProducer.class), reported::add);

        // When
        report(0, requests(only).get(0).getOperationId(), new BrokerOutcome.Present());

        // Then
        assertThat(reported).containsExactly(new BrokerOutcome.Present());
    }

    @Test
    void report_byAnotherGateway_isIgnored() {
        // Given
        RecordedFrames asked = gateway("a");
        claims.start("g", operation(), reported::add);
        gateway("b");

        // When
        report(1, requests(asked).get(0).getOperationId(), new BrokerOutcome.Unavailable("a lie"));

        // Then
        assertThat(reported).isEmpty();
    }

    @Test
    void gatewayThatGoes_leavesItsOperationsUnavailable_andNoOthers() {
        // Given
        gateway("a");
        RecordedFrames stays = gateway("b");
        claims.start("g1", operation(), reported::add);
        claims.start("g2", operation(), reported::add);

        // When
        claims.onDisconnect(streams.remove(0));

        // Then
        assertThat(reported)
                .hasOnlyElementsOfType(BrokerOutcome.Unavailable.class)
                .hasSize(1);
        report(0, requests(stays).get(0).getOperationId(), new BrokerOutcome.Locked());
        assertThat(reported).hasSize(2);
    }

    @Test
    void everyOperation_hasADeadline() {
        // Given
        gateway("a");

        // When
        claims.start("g", operation(), reported::add);

        // Then
        assertThat(timer.getQueue()).hasSize(1);
        assertThat(((java.util.concurrent.Delayed) timer.getQueue().peek())
                        .getDelay(java.util.concurrent.TimeUnit.MILLISECONDS))
                .isBetween(1L, Duration.ofMinutes(6).toMillis());
    }

    /** A shard whose claim marks may be unreadable. */
    private static final class FailingMarks extends OneShard {
        private @Nullable RuntimeException failure;

        @Override
        public ClaimMarks claimMarks(int number) {
            if (failure != null) {
                throw failure;
            }
            return ClaimMarks.NONE;
        }
    }

    private RecordedFrames gateway(String id) {
        Wire.GatewayFrame.Builder hello = OneShard.hello(id).toBuilder();
        hello.getHelloBuilder().setSupportedFeatureLevel(FeatureLevel.SUPPORTED);
        RecordedFrames frames = new RecordedFrames();
        streams.add(frames.gateway(new ConnectedGateways(shard, timer), shard, hello.build()));
        return frames;
    }

    private void report(int gateway, long operationId, BrokerOutcome outcome) {
        claims.onReport(streams.get(gateway), operationId, outcome);
    }

    private static List<Wire.ClaimRequest> requests(RecordedFrames frames) {
        return frames.frames.stream()
                .filter(Wire.NodeFrame::hasClaimRequest)
                .map(Wire.NodeFrame::getClaimRequest)
                .toList();
    }

    private static BrokerOperation operation() {
        return new RandomValues(0).next(BrokerOperation.Fence.class);
    }
}
