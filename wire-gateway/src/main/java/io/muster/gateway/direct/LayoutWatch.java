package io.muster.gateway.direct;

import io.muster.gateway.config.DirectListener;
import io.muster.gateway.metrics.Meters;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.gateway.upstream.UpstreamException;
import io.muster.gateway.upstream.VirtualBrokers;
import io.muster.session.GatewayWarning;
import io.muster.session.GatewayWarning.Kind;
import io.muster.support.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a port open for each coordinator broker, and reports what is wrong with the layout. It has a thread of its own. */
public final class LayoutWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LayoutWatch.class);
    private static final long PERIOD_MILLIS = 2_000;
    private static final int ROUNDS_PER_FULL_READ = 5;

    private final LayoutReader reader;
    private final VirtualBrokers coordinators;
    private final Consumer<List<GatewayWarning>> report;
    private final Map<Integer, Integer> ports = new ConcurrentHashMap<>();
    private final Scheduler thread = new Scheduler("layout-watch");
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private Optional<LayoutMeters> meters = Optional.empty();
    private long rounds;
    private List<GatewayWarning> reported = List.of();

    /** The gateway's sockets, as in {@link VirtualBrokers.Listeners}. */
    public interface CoordinatorPorts {
        CompletableFuture<Void> open(int brokerId, int port);

        void close(int brokerId, boolean endsConnections);
    }

    /** @param report receives all warnings whenever they change */
    public LayoutWatch(
            LayoutReader reader,
            DirectListener listener,
            CoordinatorPorts sockets,
            Consumer<List<GatewayWarning>> report) {
        this.reader = reader;
        this.report = report;
        VirtualBrokers.Listeners listeners = new VirtualBrokers.Listeners() {
            @Override
            public CompletableFuture<Void> open(int brokerId) {
                return sockets.open(brokerId, listener.localPort(portOf(brokerId)));
            }

            @Override
            public void close(int brokerId) {
                sockets.close(brokerId, !reader.isUnreached(brokerId));
            }
        };
        this.coordinators =
                new VirtualBrokers(id -> new BrokerAddress(listener.host(), portOf(id)), listeners, hidden -> {});
    }

    /** The coordinator brokers, each at its direct listener. */
    public VirtualBrokers coordinators() {
        return coordinators;
    }

    /** Completes after the first round, whatever that has found. */
    public CompletableFuture<Void> start() {
        thread.every(0, PERIOD_MILLIS, this::refresh);
        return started;
    }

    /** Must be called before {@link #start}. */
    public void publishGauges(Meters target) {
        meters = Optional.of(new LayoutMeters(target));
    }

    public boolean hasStarted() {
        return started.isDone();
    }

    private int portOf(int brokerId) {
        return Objects.requireNonNull(ports.get(brokerId));
    }

    private void refresh() {
        if (rounds++ % ROUNDS_PER_FULL_READ == 0) {
            reader.markStale();
        }
        try {
            BrokerLayout layout = reader.read();
            updatePorts(layout);
            onLayout(layout);
        } catch (UpstreamException e) {
            LOG.debug("the layout cannot be read", e);
            report(List.of(unchecked("no broker answers")));
            reader.markStale();
        } finally {
            started.complete(null);
        }
    }

    private void updatePorts(BrokerLayout layout) throws UpstreamException {
        Map<Integer, Integer> next = layout.served();
        coordinators.known().keySet().stream()
                .filter(id -> !Objects.equals(next.get(id), ports.get(id)))
                .forEach(coordinators::remove);
        ports.putAll(next);
        coordinators.retry();
        layout.brokers()
                .forEach((id, broker) -> broker.settings()
                        .bound()
                        .filter(at -> next.containsKey(id))
                        .ifPresent(at -> coordinators.learn(id, at.host(), at.port())));
        coordinators.setListed(layout.live().keySet());
        UpstreamException.await(coordinators.settled());
    }

    private void onLayout(BrokerLayout layout) {
        List<String> faults = new ArrayList<>(layout.listenerFaults());
        faults.addAll(coordinators.hiddenBrokers().values());
        meters.ifPresent(gauges -> gauges.update(
                layout.brokers().keySet(),
                layout.misplaced(),
                faults.size() + layout.unchecked().size()));
        faults.addAll(layout.placementFaults());
        List<GatewayWarning> lines = new ArrayList<>();
        faults.forEach(fault ->
                lines.add(new GatewayWarning(Kind.WRONG_LAYOUT, "the layout for direct records is wrong: " + fault)));
        layout.unchecked().forEach(reason -> lines.add(unchecked(reason)));
        List<Integer> leaderless = layout.ledBy(leader -> leader < 0);
        if (!leaderless.isEmpty()) {
            int total = layout.offsets().size();
            lines.add(new GatewayWarning(
                    new GatewayWarning.LeaderlessOffsets(leaderless, total),
                    "clients on the direct listener find no coordinator for these partitions of __consumer_offsets: "
                            + leaderless + " of " + total));
        }
        report(lines);
    }

    private static GatewayWarning unchecked(String reason) {
        return new GatewayWarning(
                Kind.UNCHECKED_LAYOUT, "the layout for direct records is not fully checked: " + reason);
    }

    private void report(List<GatewayWarning> lines) {
        if (!lines.equals(reported) && !thread.isShutdown()) {
            lines.stream()
                    .filter(line -> !reported.contains(line))
                    .map(GatewayWarning::text)
                    .forEach(LOG::warn);
            reported = lines;
            report.accept(lines);
        }
    }

    @Override
    public void close() {
        thread.closeAndWait();
    }
}
