package io.muster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.rpc.RecordedFrames;
import io.muster.rpc.proto.Wire;
import io.muster.support.Timers;
import io.muster.wire.PresenceCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Two gateways, of which the first by id stops with its stream open. */
class GatewayIdleDetectorTest {
    private static final Wire.GatewayFrame PING = Wire.GatewayFrame.newBuilder()
            .setRequests(Wire.Requests.getDefaultInstance())
            .setPulse(true)
            .build();
    private static final Wire.GatewayFrame PRESENCE = Wire.GatewayFrame.newBuilder()
            .setPresence(PresenceCodec.encode(new GatewayPresence("a", 100, Set.of(1), false)))
            .build();
    private static final BrokerOperation JOIN = new BrokerOperation.Join(1_000, true);

    private final List<Runnable> tickers = new ArrayList<>();
    private final Timers timer = new Timers() {
        @Override
        public Future<?> after(long delayMillis, Runnable task) {
            return new CompletableFuture<>();
        }

        @Override
        public Future<?> every(long periodMillis, Runnable task) {
            tickers.add(task);
            return new CompletableFuture<>();
        }
    };
    private final List<Duration> losses = new ArrayList<>();
    private final OneShard shard = new OneShard() {
        @Override
        public void gatewayLost(Duration ago) {
            losses.add(ago);
        }
    };
    private final ConnectedGateways gateways = new ConnectedGateways(shard, timer);
    private final RecordedFrames stopped = new RecordedFrames();
    private final RecordedFrames live = new RecordedFrames();
    private final ConnectedGateway liveStream = live.gateway(gateways, shard, OneShard.hello("b"), PING);
    private final List<BrokerOutcome> reported = new ArrayList<>();

    @Test
    void quietGateway_getsNoNewWork() {
        // Given
        stopped.gateway(gateways, shard, OneShard.hello("a"), PRESENCE);
        pass(GatewayIdleDetector.IDLE_TICKS);

        // When
        gateways.topicWatch(0).watch(Set.of("t"));
        gateways.brokerOperations().start("g1", JOIN, reported::add);
        gateways.brokerOperations().start("g2", JOIN, reported::add);

        // Then
        assertThat(stopped.frames).noneMatch(frame -> frame.hasClaimRequest() || frame.hasTopicLease());
        assertThat(live.frames).filteredOn(Wire.NodeFrame::hasClaimRequest).hasSize(2);
        assertThat(watched(live)).containsExactly("t");
    }

    @Test
    void lease_leavesAQuietGateway_whenTheTopicsChange() {
        // Given
        stopped.gateway(gateways, shard, OneShard.hello("a"), PING);
        gateways.topicWatch(0).watch(Set.of("t"));
        pass(GatewayIdleDetector.IDLE_TICKS);

        // When
        gateways.topicWatch(0).watch(Set.of("t", "u"));

        // Then
        assertThat(watched(stopped)).containsExactly("t");
        assertThat(stopped.frames.getLast().getTopicLease().getEnded()).isTrue();
        assertThat(watched(live)).containsExactlyInAnyOrder("t", "u");
    }

    @Test
    void gateway_thatStaysSilent_losesItsStreamAndItsWork() {
        // Given
        stopped.gateway(gateways, shard, OneShard.hello("a"), PING);
        gateways.topicWatch(0).watch(Set.of("t"));
        gateways.brokerOperations().start("g", JOIN, reported::add);

        // When
        pass(GatewayIdleDetector.LOST_TICKS);

        // Then
        assertThat(gateways.versions()).containsOnlyKeys("b");
        assertThat(reported).singleElement().isInstanceOf(BrokerOutcome.Unavailable.class);
        assertThat(watched(live)).containsExactly("t");
    }

    @Test
    void gateway_thatNeverPinged_orThatTheNodeDoesNotRead_keepsItsStream() {
        // Given
        stopped.gateway(gateways, shard, OneShard.hello("older"));
        RecordedFrames behind = new RecordedFrames();
        behind.ready = false;
        behind.gateway(gateways, shard, OneShard.hello("unread"), PING);

        // When
        pass(GatewayIdleDetector.LOST_TICKS);

        // Then
        assertThat(gateways.versions()).containsOnlyKeys("b", "older", "unread");
    }

    @Test
    void gateway_thatMissesABroker_losesItsWork() {
        // Given
        ConnectedGateway cut = stopped.gateway(gateways, shard, OneShard.hello("a"), report(false));
        gateways.topicWatch(0).watch(Set.of("t"));
        gateways.brokerOperations().start("g", JOIN, reported::add);

        // When
        RecordedFrames.receive(cut, report(true));
        gateways.brokerOperations().start("g", JOIN, reported::add);

        // Then
        assertThat(reported).singleElement().isInstanceOf(BrokerOutcome.Unavailable.class);
        assertThat(live.frames).filteredOn(Wire.NodeFrame::hasClaimRequest).hasSize(1);
        assertThat(watched(live)).containsExactly("t");
    }

    @Test
    void sessions_areExtendedForASilentGateway_butNotForASidecarOrOneThatClosesItsStream() {
        new RecordedFrames().gateway(gateways, shard, OneShard.hello("sidecar"), PING);
        gateways.remove(new RecordedFrames().gateway(gateways, shard, OneShard.hello("killed"), PING, report(false)));
        pass(GatewayIdleDetector.LOST_TICKS);
        assertThat(losses).isEmpty();

        stopped.gateway(gateways, shard, OneShard.hello("a"), PING, report(false));
        pass(GatewayIdleDetector.LOST_TICKS);
        assertThat(losses).containsExactly(Duration.ofSeconds(5));
    }

    /** A gateway that stops sends its last ping up to half a second earlier, and a busy node reads the stream's end late. */
    @Test
    void sessions_areNotExtended_whenAStreamEndsAfterAnOverduePing() {
        ConnectedGateway stopping = stopped.gateway(gateways, shard, OneShard.hello("a"), PING, report(false));
        pass(GatewayIdleDetector.LOST_TICKS - 1);

        gateways.remove(stopping);

        assertThat(losses).isEmpty();
    }

    private static Wire.GatewayFrame report(boolean missesBrokers) {
        return PING.toBuilder()
                .setReach(Wire.ReachReport.newBuilder().setMissesBrokers(missesBrokers))
                .build();
    }

    private void pass(int ticks) {
        for (int i = 0; i < ticks; i++) {
            tickers.forEach(Runnable::run);
            RecordedFrames.receive(liveStream, PING);
        }
    }

    private static List<String> watched(RecordedFrames gateway) {
        return gateway.frames.stream()
                .flatMap(frame -> frame.getTopicLease().getAddedList().stream())
                .toList();
    }
}
