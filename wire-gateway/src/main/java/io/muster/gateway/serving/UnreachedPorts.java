package io.muster.gateway.serving;

import io.muster.session.Reach;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the ports that clients cannot connect to, as behind a firewall: clients keep asking for a coordinator that is advertised here, and
 * no gateway has a connection for its broker. Any thread may report, and one asks. The time is counted in ticks of 500 ms.
 */
public final class UnreachedPorts {
    /** Stands for the bootstrap port, in place of a broker id. */
    public static final int BOOTSTRAP = -1;

    /** Lookups in so many different ticks are no coincidence. */
    static final int MIN_LOOKUPS = 3;

    /** A client asks again after each attempt to connect, which can take 30 s. */
    static final int REMEMBERED_TICKS = 80;

    /** The other gateways must learn even of a short connection. */
    private static final int ACCEPTED_TICKS = 6;

    private final Supplier<Set<Integer>> connected;
    private final IntPredicate isAdvertisedHere;
    private final Map<Integer, Lookups> lookups = new ConcurrentHashMap<>();
    private final Map<Integer, Long> acceptedAt = new ConcurrentHashMap<>();
    private final AtomicLong tick = new AtomicLong();

    private Set<Integer> used = Set.of();
    private List<Integer> unreached = List.of();

    /** Whether no port worked, so that a connection to any shows that the way is open again. */
    private boolean allUnreached;

    private record Lookups(int count, long lastTick) {}

    /** @param connected gives the brokers whose ports have a live connection */
    public UnreachedPorts(Supplier<Set<Integer>> connected, IntPredicate isAdvertisedHere) {
        this.connected = connected;
        this.isAdvertisedHere = isAdvertisedHere;
    }

    /** A client on another machine was told that this broker is its coordinator. */
    public void onLookup(int brokerId) {
        lookups.merge(
                brokerId,
                new Lookups(1, tick.get()),
                (before, now) ->
                        before.lastTick() == now.lastTick() ? before : new Lookups(before.count() + 1, now.lastTick()));
    }

    public void onConnection(int brokerId) {
        acceptedAt.put(brokerId, tick.get());
    }

    /**
     * Returns the brokers whose ports here are not reached.
     *
     * @param withdrawn whether clients are sent elsewhere by now, so that only a new connection can end the finding
     */
    List<Integer> tick(Reach others, boolean withdrawn) {
        long now = tick.incrementAndGet();
        acceptedAt.values().removeIf(at -> now - at > ACCEPTED_TICKS);
        used = new HashSet<>(connected.get());
        used.addAll(acceptedAt.keySet());
        Predicate<Integer> isUsed =
                id -> used.contains(id) || others.usedBrokerIds().contains(id);
        lookups.keySet().removeIf(isUsed);
        lookups.values().removeIf(last -> now - last.lastTick() > REMEMBERED_TICKS);
        if (!withdrawn) {
            unreached = Stream.concat(sought().stream(), others.soughtBrokerIds().stream())
                    .distinct()
                    .filter(id -> !isUsed.test(id) && isAdvertisedHere.test(id))
                    .toList();
            allUnreached = used.isEmpty();
        } else if (allUnreached ? !used.isEmpty() : unreached.stream().anyMatch(used::contains)) {
            unreached = List.of();
        }
        return unreached;
    }

    Set<Integer> used() {
        return used;
    }

    Set<Integer> sought() {
        return lookups.entrySet().stream()
                .filter(broker -> broker.getValue().count() >= MIN_LOOKUPS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
