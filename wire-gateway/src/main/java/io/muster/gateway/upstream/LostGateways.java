package io.muster.gateway.upstream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.session.GatewayPresence;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** The gateways that clients may still try although they are no longer named (ADR 11). Times are {@link System#nanoTime}. Thread-safe. */
public final class LostGateways {
    /** An idle client notices a gateway without power only when it next needs its coordinator. */
    private static final long REMEMBERED_NANOS = Duration.ofDays(1).toNanos();

    private static final long STARTING_NANOS = Duration.ofMinutes(2).toNanos();

    @GuardedBy("this")
    private final Map<Port, Long> lostAtNanos = new HashMap<>();

    private volatile List<Port> live = List.of();
    private volatile OptionalLong latestLoss = OptionalLong.empty();
    private volatile OptionalLong start = OptionalLong.empty();

    private record Port(BrokerAddress address, int brokerId) {}

    /**
     * Notes the live gateways, after the brokers have been spread over them. A gateway also counts as lost if it drains, if it is cut off and
     * another is not, or if it has closed a port that another still has.
     */
    public synchronized void onLive(List<GatewayPresence> gateways, long nowNanos) {
        live.forEach(port -> lostAtNanos.put(port, nowNanos));
        live = portsOf(gateways);
        live.forEach(lostAtNanos::remove);
        lostAtNanos.values().removeIf(atNanos -> nowNanos - atNanos >= REMEMBERED_NANOS);
        Set<Integer> brokerIds = live.stream().map(Port::brokerId).collect(Collectors.toSet());
        latestLoss = lostAtNanos.entrySet().stream()
                .filter(lost ->
                        brokerIds.isEmpty() || brokerIds.contains(lost.getKey().brokerId()))
                .mapToLong(Map.Entry::getValue)
                .reduce((one, other) -> one - other > 0 ? one : other);
        if (start.isEmpty()) {
            start = OptionalLong.of(nowNanos);
        }
    }

    private static List<Port> portsOf(List<GatewayPresence> gateways) {
        boolean allCutOff = gateways.stream().allMatch(GatewayPresence::cutOff);
        return gateways.stream()
                .filter(gateway -> allCutOff || !gateway.cutOff())
                .flatMap(gateway ->
                        gateway.brokerIds().stream().map(id -> new Port(BrokerAddress.in(gateway.addresses(), id), id)))
                .toList();
    }

    /** Whether a gateway that is listed, and not lost, offers the broker at this address. */
    boolean isLive(BrokerAddress address, int brokerId) {
        return live.contains(new Port(address, brokerId));
    }

    /** When the last of the missing gateways was lost; empty if all are back. */
    public OptionalLong latestLoss(long nowNanos) {
        return within(REMEMBERED_NANOS, latestLoss, nowNanos);
    }

    /** When this gateway first learnt of the others, if that was recently. It knows nothing of earlier losses. */
    public OptionalLong recentStart(long nowNanos) {
        return within(STARTING_NANOS, start, nowNanos);
    }

    private static OptionalLong within(long limitNanos, OptionalLong atNanos, long nowNanos) {
        return atNanos.isPresent() && nowNanos - atNanos.getAsLong() < limitNanos ? atNanos : OptionalLong.empty();
    }
}
