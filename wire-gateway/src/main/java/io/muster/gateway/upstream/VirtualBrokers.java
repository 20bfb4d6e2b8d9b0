package io.muster.gateway.upstream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.core.collection.SafeCopies;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.message.ClientTrait;
import io.muster.session.AddressScheme;
import io.muster.support.Futures;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The upstream brokers that are known, and the gateway's port for each (see {@link AddressScheme}). Any thread.
 *
 * <p>A port leads to the address at which its broker was last seen, until the broker is removed or another one answers
 * there (ADR 11). A broker without an open port is not shown to clients, unless another gateway has a port for it.
 */
public final class VirtualBrokers {
    private static final Logger LOG = LoggerFactory.getLogger(VirtualBrokers.class);

    private final IntFunction<BrokerAddress> ownAddresses;
    private final Listeners listeners;
    private final Consumer<SortedMap<Integer, String>> onHidden;
    private final Map<Integer, BrokerAddress> upstream = new ConcurrentHashMap<>();
    private final Map<Integer, String> racks = new ConcurrentHashMap<>();
    private final ConcurrentSkipListMap<Integer, BrokerPort> ports = new ConcurrentSkipListMap<>();
    private final LostGateways lostGateways = new LostGateways();

    @GuardedBy("this")
    private SortedMap<Integer, String> reported = Collections.emptySortedMap();

    private volatile Map<Integer, BrokerAddress> spread = Map.of();
    private volatile Set<Integer> listed = Set.of();
    private volatile @Nullable String clusterId;

    /** For a gateway on which each broker has {@code basePort} plus its id. */
    public VirtualBrokers(
            String host, int basePort, Listeners listeners, Consumer<SortedMap<Integer, String>> onHidden) {
        this(id -> BrokerAddress.in(new AddressScheme(host, basePort), id), listeners, onHidden);
    }

    /**
     * @param ownAddresses where clients reach a broker at this gateway, once its port is open
     * @param onHidden receives the reasons why brokers are hidden, by id, whenever they change
     */
    public VirtualBrokers(
            IntFunction<BrokerAddress> ownAddresses,
            Listeners listeners,
            Consumer<SortedMap<Integer, String>> onHidden) {
        this.onHidden = onHidden;
        this.ownAddresses = ownAddresses;
        this.listeners = listeners;
    }

    /** The gateway's sockets. Calls do not block, and take effect in their order. */
    public interface Listeners {
        /** Opens the broker's port; completes exceptionally, with a message for people, if it cannot. */
        CompletableFuture<Void> open(int brokerId);

        /** Closes the broker's port, and its connections once their requests are answered. */
        default void close(int brokerId) {}
    }

    /** A broker's port at the gateway. */
    private sealed interface BrokerPort {
        /** @param lastFailure why it could not be opened before */
        record Opening(CompletableFuture<Void> opened, Optional<String> lastFailure) implements BrokerPort {}

        record Bound() implements BrokerPort {}

        record Failed(String reason) implements BrokerPort {}

        /** Closed, because another broker answers at the address. */
        record Blocked(String reason) implements BrokerPort {}
    }

    /**
     * Records a broker's address, and opens its port if it is new. Ignores the placeholders of a negative id or an empty host. Does not
     * block.
     */
    public void learn(int brokerId, String upstreamHost, int upstreamPort) {
        if (brokerId < 0 || upstreamHost.isEmpty()) {
            return;
        }
        upstream.put(brokerId, new BrokerAddress(upstreamHost, upstreamPort));
        if (!ports.containsKey(brokerId)) {
            open(brokerId, Optional.empty());
        }
    }

    /** Records a broker's rack; empty if it has none. */
    public void learnRack(int brokerId, String rack) {
        racks.put(brokerId, rack);
    }

    /** Whether the broker was last seen in this rack. None is in the empty one. */
    public boolean isInRack(int brokerId, String rack) {
        return !rack.isEmpty() && rack.equals(racks.get(brokerId));
    }

    /** Records which brokers exist now. Problems with other brokers are not reported until they return. */
    public void setListed(Set<Integer> brokerIds) {
        listed = SafeCopies.setOf(brokerIds);
        ports.forEach((brokerId, port) -> {
            if (port instanceof BrokerPort.Failed && !brokerIds.contains(brokerId)) {
                ports.remove(brokerId, port);
            }
        });
        report();
    }

    /** Records the id of the upstream cluster; null if it has none. */
    public void setClusterId(@Nullable String id) {
        clusterId = id;
    }

    /** Whether an answer with this cluster id comes from another cluster. Answers of old versions have no id. */
    public boolean isForeign(@Nullable String id) {
        String own = clusterId;
        return own != null && id != null && !own.equals(id);
    }

    /** Closes the broker's port and forgets it, until it is learnt again. */
    public void remove(int brokerId) {
        BrokerPort port = ports.get(brokerId);
        if (!(port instanceof BrokerPort.Opening)) {
            listeners.close(brokerId);
            upstream.remove(brokerId);
            racks.remove(brokerId);
            ports.remove(brokerId);
            report();
        }
    }

    /** Closes the broker's port until {@link #unblock}. */
    public void block(int brokerId, String reason) {
        if (ports.replace(brokerId, new BrokerPort.Bound(), new BrokerPort.Blocked(reason))) {
            listeners.close(brokerId);
            logLeftOut(brokerId, reason);
            report();
        }
    }

    /** Opens the broker's port if it is blocked. */
    public void unblock(int brokerId) {
        if (ports.get(brokerId) instanceof BrokerPort.Blocked blocked && ports.remove(brokerId, blocked)) {
            open(brokerId, Optional.empty());
        }
    }

    /** Tries once more to open the ports that could not be opened. */
    public void retry() {
        ports.forEach((brokerId, port) -> {
            if (port instanceof BrokerPort.Failed failed) {
                open(brokerId, Optional.of(failed));
            }
        });
    }

    /** Completes when no port is being opened any more. */
    public CompletableFuture<Void> settled() {
        return CompletableFuture.allOf(ports.values().stream()
                .filter(BrokerPort.Opening.class::isInstance)
                .map(port -> ((BrokerPort.Opening) port).opened())
                .toArray(CompletableFuture[]::new));
    }

    private void open(int brokerId, Optional<BrokerPort.Failed> tried) {
        Optional<String> before = tried.map(BrokerPort.Failed::reason);
        BrokerPort.Opening opening = new BrokerPort.Opening(new CompletableFuture<>(), before);
        boolean mine = tried.isPresent()
                ? ports.replace(brokerId, tried.get(), opening)
                : ports.putIfAbsent(brokerId, opening) == null;
        if (mine) {
            var _ = listeners.open(brokerId).whenComplete((done, failure) -> {
                ports.put(brokerId, failure == null ? new BrokerPort.Bound() : failed(brokerId, failure, before));
                report();
                opening.opened().complete(null);
            });
        }
    }

    /** Reports are serialized, so the last one is current. */
    private synchronized void report() {
        SortedMap<Integer, String> now = hiddenBrokers();
        if (!now.equals(reported)) {
            reported = now;
            onHidden.accept(now);
        }
    }

    private static Optional<String> failureOf(BrokerPort port) {
        return switch (port) {
            case BrokerPort.Bound _ -> Optional.empty();
            case BrokerPort.Opening opening -> opening.lastFailure();
            case BrokerPort.Failed(var reason) -> Optional.of(reason);
            case BrokerPort.Blocked(var reason) -> Optional.of(reason);
        };
    }

    /** Logs a failure once, not on each retry. */
    private static BrokerPort failed(int brokerId, Throwable failure, Optional<String> before) {
        Throwable cause = Futures.unwrap(failure);
        BrokerPort.Failed failed = new BrokerPort.Failed(String.valueOf(cause.getMessage()));
        if (!before.equals(Optional.of(failed.reason()))) {
            logLeftOut(brokerId, failed.reason());
        }
        return failed;
    }

    private static void logLeftOut(int brokerId, String reason) {
        LOG.atError()
                .addKeyValue("broker", brokerId)
                .addKeyValue("reason", reason)
                .log("clients of this gateway cannot reach a broker; it is left out");
    }

    /** Where the broker itself listens; empty while it is blocked. */
    public Optional<BrokerAddress> upstreamOf(int brokerId) {
        return ports.get(brokerId) instanceof BrokerPort.Blocked
                ? Optional.empty()
                : Optional.ofNullable(upstream.get(brokerId));
    }

    /** The last address of each known broker, by id. */
    public SortedMap<Integer, BrokerAddress> known() {
        return new TreeMap<>(upstream);
    }

    /** Shows these brokers at these gateway addresses from now on, and all others at this gateway. */
    public void advertiseAt(Map<Integer, BrokerAddress> addresses) {
        spread = SafeCopies.mapOf(addresses);
    }

    /** The gateways at which brokers may have been shown before. */
    public LostGateways lostGateways() {
        return lostGateways;
    }

    /** The broker's advertised address; empty while no gateway is known to have a port for it. */
    public Optional<BrokerAddress> advertised(int brokerId) {
        return Optional.ofNullable(spread.get(brokerId)).or(() -> ownPort(brokerId));
    }

    /**
     * The same for one kind of client. librdkafka gets a single broker at this gateway, unless that has withdrawn. Another may just have died,
     * and librdkafka may not bootstrap again after an answer with nothing but a dead address (ADR 11).
     */
    public Optional<BrokerAddress> advertisedTo(ClientSoftware software, int brokerId) {
        if (!software.has(ClientTrait.STAYS_AT_DEAD_BROKER) || spread.size() != 1) {
            return advertised(brokerId);
        }
        return ownPort(brokerId)
                .filter(own -> lostGateways.isLive(own, brokerId))
                .or(() -> advertised(brokerId));
    }

    /** The broker's address at this gateway; empty if no broker is shown here, as when this gateway drains or is cut off. */
    public Optional<BrokerAddress> advertisedHere(int brokerId) {
        boolean named = ids().stream().anyMatch(id -> advertised(id).equals(ownPort(id)));
        return named ? ownPort(brokerId) : Optional.empty();
    }

    private Optional<BrokerAddress> ownPort(int brokerId) {
        return ports.get(brokerId) instanceof BrokerPort.Bound
                ? Optional.of(ownAddresses.apply(brokerId))
                : Optional.empty();
    }

    /** The brokers that have a port at the gateway. */
    public NavigableSet<Integer> ids() {
        NavigableSet<Integer> ids = new TreeSet<>();
        ports.forEach((id, port) -> {
            if (port instanceof BrokerPort.Bound) {
                ids.add(id);
            }
        });
        return ids;
    }

    /** The brokers that have a port, in the order in which they substitute for others: those that upstream lists come first. */
    public List<Integer> substitutes() {
        Set<Integer> live = listed;
        return ids().stream()
                .sorted(Comparator.comparing(id -> !live.contains(id)))
                .toList();
    }

    /** The brokers that have a port and that upstream lists; all with a port if it lists none of them. */
    public List<Integer> listedIds() {
        List<Integer> live = ids().stream().filter(listed::contains).toList();
        return live.isEmpty() ? List.copyOf(ids()) : live;
    }

    /** Why brokers are not shown, by id; empty if all are. */
    public SortedMap<Integer, String> hiddenBrokers() {
        SortedMap<Integer, String> reasons = new TreeMap<>();
        ports.forEach((id, port) -> failureOf(port).ifPresent(reason -> reasons.put(id, reason)));
        return reasons;
    }
}
