package io.muster.gateway.coordinator;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.session.GatewayPresence;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Announces this gateway to all nodes, and merges their answers. A gateway is live while any answering node lists it, so one node is
 * enough (ADR 11). Thread-safe.
 */
final class PresenceExchange {
    /** Longer than an election, which must not move any broker. */
    static final Duration CUT_OFF_AFTER = Duration.ofSeconds(5);

    private final BooleanSupplier hasAllLeaders;
    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private final Map<NodeSession, NodeAnswer> answers = new LinkedHashMap<>();

    @GuardedBy("this")
    private List<GatewayPresence> published = List.of();

    @GuardedBy("this")
    private @Nullable AdvertisedGateway own;

    @GuardedBy("this")
    private long cutOffAtNanos;

    private record NodeAnswer(List<GatewayPresence> gateways, long atNanos) {}

    PresenceExchange(BooleanSupplier hasAllLeaders, LongSupplier nanoClock) {
        this.hasAllLeaders = hasAllLeaders;
        this.nanoClock = nanoClock;
        this.cutOffAtNanos = nanoClock.getAsLong();
    }

    synchronized void advertise(AdvertisedGateway gateway) {
        own = gateway;
        announce();
    }

    /** Must be called every {@link GatewayPresence#INTERVAL}. Also drops the answers of silent nodes. Without a presence, sends a ping. */
    synchronized void announce() {
        if (own == null) {
            answers.keySet().forEach(NodeSession::ping);
            return;
        }
        long nowNanos = nanoClock.getAsLong();
        if (hasAllLeaders.getAsBoolean()) {
            cutOffAtNanos = nowNanos + CUT_OFF_AFTER.toNanos();
        }
        GatewayPresence presence = own.presence(nowNanos - cutOffAtNanos >= 0);
        answers.keySet().forEach(session -> session.reports().presence(presence));
        publish();
    }

    synchronized void onOpened(NodeSession session) {
        answers.put(session, new NodeAnswer(List.of(), nanoClock.getAsLong()));
    }

    synchronized void onLiveGateways(NodeSession session, List<GatewayPresence> gateways) {
        answers.replace(session, new NodeAnswer(gateways, nanoClock.getAsLong()));
        publish();
    }

    synchronized void onClosed(NodeSession session) {
        answers.remove(session);
        publish();
    }

    private synchronized void publish() {
        long nowNanos = nanoClock.getAsLong();
        Map<String, GatewayPresence> byAddress = new TreeMap<>();
        answers.values().stream()
                .filter(answer -> nowNanos - answer.atNanos() <= GatewayPresence.LIFETIME.toNanos())
                .flatMap(answer -> answer.gateways().stream())
                .forEach(gateway -> byAddress.merge(gateway.address(), gateway, GatewayPresence::agreedWith));
        List<GatewayPresence> live = List.copyOf(byAddress.values());
        if (own != null && !live.equals(published)) {
            published = live;
            own.liveGateways(live);
        }
    }
}
