package io.muster.gateway.kafka;

import io.muster.session.GatewayPresence;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The gateways that clients may still try although they take no clients any more (ADR 11). Times are {@link System#nanoTime}. Thread-safe. */
public final class LostGateways {
    /** An idle client notices a gateway without power only when it next needs its coordinator. */
    private static final long REMEMBERED_NANOS = Duration.ofDays(1).toNanos();

    private static final long STARTING_NANOS = Duration.ofMinutes(2).toNanos();

    private final Map<String, Long> lostAtNanos = new HashMap<>();
    private List<String> live = List.of();
    private volatile OptionalLong latestLoss = OptionalLong.empty();
    private volatile OptionalLong start = OptionalLong.empty();

    /** Notes the live gateways, after the brokers have been spread over them. One that drains counts as lost. */
    public synchronized void onLive(List<GatewayPresence> gateways, long nowNanos) {
        live.forEach(address -> lostAtNanos.put(address, nowNanos));
        live = gateways.stream()
                .filter(gateway -> !gateway.brokerIds().isEmpty())
                .map(GatewayPresence::address)
                .toList();
        live.forEach(lostAtNanos::remove);
        lostAtNanos.values().removeIf(atNanos -> nowNanos - atNanos >= REMEMBERED_NANOS);
        latestLoss = lostAtNanos.values().stream()
                .mapToLong(atNanos -> atNanos)
                .reduce((one, other) -> one - other > 0 ? one : other);
        if (start.isEmpty()) {
            start = OptionalLong.of(nowNanos);
        }
    }

    /** When the last of the missing gateways was lost; empty if all are back. */
    public OptionalLong latestLoss(long nowNanos) {
        return within(REMEMBERED_NANOS, latestLoss, nowNanos);
    }

    /** When this gateway first heard of the others, if that was recently. It knows nothing of earlier losses. */
    public OptionalLong recentStart(long nowNanos) {
        return within(STARTING_NANOS, start, nowNanos);
    }

    private static OptionalLong within(long limitNanos, OptionalLong atNanos, long nowNanos) {
        return atNanos.isPresent() && nowNanos - atNanos.getAsLong() < limitNanos ? atNanos : OptionalLong.empty();
    }
}
