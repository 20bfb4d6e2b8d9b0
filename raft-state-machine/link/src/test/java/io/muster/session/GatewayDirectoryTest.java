package io.muster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.RecordedFrames;
import io.muster.support.Scheduler;
import io.muster.wire.PresenceCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GatewayDirectoryTest {
    private static final GatewayPresence A = new GatewayPresence("a", 100, Set.of(1, 2), false);
    private static final GatewayPresence B = new GatewayPresence("b", 200, Set.of(1), true);

    private final Scheduler timer = new Scheduler("timer");
    private final RecordedFrames toA = new RecordedFrames();
    private final ConnectedGateway a = gateway(toA);
    private final ConnectedGateway b = gateway(new RecordedFrames());
    private long nowNanos;
    private final GatewayDirectory directory = new GatewayDirectory(() -> nowNanos);

    @BeforeEach
    void announceBoth() {
        directory.onPresence(a, A);
        directory.onPresence(b, B);
    }

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void gateway_thatComesOrGoes_isReportedAtOnce() {
        directory.onDisconnect(b);

        assertThat(receivedByA()).containsExactly(List.of(A), List.of(A, B), List.of(A));
    }

    @Test
    void repeatedPresence_isAnsweredToItsSenderOnly() {
        toA.frames.clear();

        directory.onPresence(b, B);
        directory.onPresence(a, A);

        assertThat(receivedByA()).containsExactly(List.of(A, B));
    }

    @Test
    void silentGateway_isLeftOut_untilItSpeaksAgain() {
        toA.frames.clear();

        nowNanos += GatewayPresence.LIFETIME.toNanos() + 1;
        directory.onPresence(a, A);
        directory.onPresence(b, B);

        assertThat(receivedByA()).containsExactly(List.of(A), List.of(A, B));
    }

    @Test
    void outage_needsEnoughGateways_andAllOfThemWithoutBrokers() {
        ConnectedGateways gateways = new ConnectedGateways(new OneShard(), timer);
        gateways.add(a);
        gateways.warnings(a, List.of(new GatewayWarning(GatewayWarning.Kind.UPSTREAM_UNREACHABLE, "any words")));
        assertThat(gateways.allMissUpstream(2)).isFalse();

        gateways.add(b);
        assertThat(gateways.allMissUpstream(2)).isFalse();

        gateways.warnings(b, List.of(new GatewayWarning(GatewayWarning.Kind.UPSTREAM_UNREACHABLE, "any words")));
        assertThat(gateways.allMissUpstream(2)).isTrue();
    }

    @Test
    void sessions_areHeld_onlyInGroupsThatFindNoCoordinator() {
        List<String> held = new ArrayList<>();
        OneShard shard = new OneShard() {
            @Override
            public void holdSessions(Predicate<String> groupIds) {
                held.clear();
                Stream.of("a", "b", "orders").filter(groupIds).forEach(held::add);
            }
        };
        ConnectedGateways gateways = new ConnectedGateways(shard, timer);
        gateways.add(a);
        gateways.add(b);

        gateways.warnings(
                a, List.of(new GatewayWarning(new GatewayWarning.LeaderlessOffsets(List.of(31, 47), 50), "any words")));
        assertThat(held).containsExactly("a", "orders");

        gateways.warnings(
                a,
                List.of(
                        new GatewayWarning(GatewayWarning.Kind.UNCHECKED_LAYOUT, "any words"),
                        new GatewayWarning(GatewayWarning.Kind.UPSTREAM_UNREACHABLE, "any words")));
        assertThat(held).isEmpty();

        gateways.warnings(b, List.of(new GatewayWarning(GatewayWarning.Kind.UPSTREAM_UNREACHABLE, "any words")));
        assertThat(held).hasSize(3);

        gateways.remove(a);
        assertThat(held).hasSize(3);

        gateways.warnings(b, List.of());
        assertThat(held).isEmpty();
    }

    private List<List<GatewayPresence>> receivedByA() {
        return toA.frames.stream()
                .map(frame -> PresenceCodec.decode(frame.getLiveGateways()))
                .toList();
    }

    private ConnectedGateway gateway(RecordedFrames frames) {
        return frames.gateway(new ConnectedGateways(new OneShard(), timer), new OneShard());
    }
}
