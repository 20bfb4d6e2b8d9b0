package io.muster.gateway.upstream;

import io.muster.gateway.kafka.UpstreamVersions;
import io.muster.gateway.kafka.VirtualBrokers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.Node;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Learns which brokers upstream has, with Muster's own principal: soon after the start, and from time to time. */
public final class BrokerWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerWatch.class);

    private static final long RETRY_MILLIS = 500;
    private static final int PERIODS_BEFORE_ANOTHER_CLUSTER = 3;

    private final VirtualBrokers brokers;
    private final UpstreamVersions versions;
    private final BrokerSession session;
    private final IdentityCheck identities;
    private final BrokerAbsences absences;
    private final Optional<BrokerFile> file;
    private final OutageLog outages;
    private final long periodMillis;
    private final ScheduledExecutorService thread;
    private final CompletableFuture<Void> first = new CompletableFuture<>();
    private volatile Consumer<Boolean> afterLook = answered -> {};
    private long answeredNanos = System.nanoTime();

    public BrokerWatch(UpstreamConfig config, VirtualBrokers brokers, UpstreamVersions versions) {
        this.brokers = brokers;
        this.versions = versions;
        this.session = new BrokerSession(config);
        this.identities = new IdentityCheck(session, versions);
        this.absences = new BrokerAbsences(config.watch().retention());
        this.file = config.watch().file().map(path -> new BrokerFile(path, config.bootstrapServers()));
        this.outages = new OutageLog(config.bootstrapServers());
        this.periodMillis = config.watch().period().toMillis();
        this.thread = Executors.newSingleThreadScheduledExecutor(UpstreamClaimExecutor.threads("broker-watch"));
    }

    /**
     * Starts; completes when the first brokers are known, exceptionally if none of them can be shown to clients.
     *
     * @param afterLook hears after each look whether a broker answered
     */
    public CompletableFuture<Void> start(Consumer<Boolean> afterLook) {
        this.afterLook = afterLook;
        thread.execute(() -> {
            Optional<ClusterView> stored = file.flatMap(BrokerFile::read);
            stored.ifPresent(view -> brokers.belongTo(view.clusterId()));
            look();
            if (brokers.known().isEmpty() && !thread.isShutdown()) {
                stored.ifPresent(this::restore);
            }
        });
        return first;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        session.interrupt();
        if (UpstreamClaimExecutor.ends(thread)) {
            session.close();
        }
    }

    private void look() {
        Optional<ClusterView> view = Optional.empty();
        try {
            view = askAny();
            if (thread.isShutdown()) {
                return;
            }
            outages.looked(view.isPresent());
            afterLook.accept(view.isPresent());
            view.ifPresentOrElse(this::follow, absences::reset);
            brokers.retry();
        } catch (RuntimeException e) {
            LOG.error("a look at the brokers of the upstream cluster failed", e);
        }
        if (!thread.isShutdown()) {
            var unused =
                    thread.schedule(this::look, view.isPresent() ? periodMillis : RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void begin() {
        if (!brokers.ids().isEmpty()) {
            first.complete(null);
        } else {
            first.completeExceptionally(new IllegalStateException(
                    String.join("; ", brokers.troubles().values())));
        }
    }

    private void restore(ClusterView stored) {
        LOG.atInfo()
                .addKeyValue("brokers", stored.brokers().keySet())
                .log("the gateway opens the ports of the brokers that it knew last");
        learn(stored);
    }

    /** Another cluster counts only at a bootstrap address, and only if no broker of the known one has answered for a while. */
    private Optional<ClusterView> askAny() {
        Optional<ClusterView> foreign = Optional.empty();
        for (Node server : session.bootstrap()) {
            Optional<ClusterView> view = ask(server);
            if (isOurs(view)) {
                return view;
            }
            foreign = foreign.or(() -> view);
        }
        for (Node broker : known()) {
            Optional<ClusterView> view = ask(broker);
            if (isOurs(view)) {
                return view;
            }
        }
        if (System.nanoTime() - answeredNanos
                < TimeUnit.MILLISECONDS.toNanos(PERIODS_BEFORE_ANOTHER_CLUSTER * periodMillis)) {
            return Optional.empty();
        }
        foreign.ifPresent(view -> LOG.atWarn()
                .addKeyValue("clusterId", view.clusterId())
                .log("the bootstrap servers lead to another cluster now; the gateway follows them"));
        return foreign;
    }

    private boolean isOurs(Optional<ClusterView> view) {
        return view.isPresent() && !brokers.isForeign(view.get().clusterId());
    }

    private Optional<ClusterView> ask(Node broker) {
        if (thread.isShutdown()) {
            return Optional.empty();
        }
        try {
            return Optional.of(ClusterView.of(broker, session));
        } catch (UpstreamException e) {
            LOG.debug("a broker did not answer", e);
            outages.failed(e);
            return Optional.empty();
        } finally {
            session.forget(broker); // The next look must see where the name leads by then.
        }
    }

    private void follow(ClusterView view) {
        answeredNanos = System.nanoTime();
        learn(view);
        Set<Integer> listed = view.brokers().keySet();
        absences.expired(brokers.known().keySet(), listed, System.nanoTime())
                .forEach(id -> remove(id, "upstream no longer lists it"));
        String clusterId = view.clusterId();
        file.ifPresent(kept -> kept.write(new ClusterView(clusterId, brokers.known(), view.versions())));
        if (clusterId != null) {
            known().stream()
                    .takeWhile(broker -> !thread.isShutdown())
                    .forEach(broker -> check(broker, clusterId, listed.contains(broker.id())));
        }
    }

    private void learn(ClusterView view) {
        brokers.belongTo(view.clusterId());
        view.brokers().forEach((id, address) -> {
            if (versions.of(id).isEmpty()) {
                versions.learn(id, view.versions());
            }
            brokers.learnRack(id, view.racks().getOrDefault(id, ""));
            brokers.learn(id, address.host(), address.port());
        });
        brokers.present(view.brokers().keySet());
        if (!first.isDone()) {
            var unused = brokers.settled().whenComplete((done, failure) -> begin());
        }
    }

    private void check(Node broker, String clusterId, boolean listed) {
        try {
            Optional<String> mismatch = identities.mismatch(broker, clusterId);
            if (mismatch.isEmpty()) {
                brokers.unblock(broker.id());
            } else if (!known().contains(broker)) {
                LOG.debug("broker {} moved while it was checked", broker.id());
            } else if (listed) {
                brokers.block(broker.id(), mismatch.get());
            } else {
                remove(broker.id(), mismatch.get());
            }
        } catch (UpstreamException e) {
            LOG.debug("a broker cannot be checked", e);
        }
    }

    private void remove(int brokerId, String reason) {
        LOG.atInfo()
                .addKeyValue("broker", brokerId)
                .addKeyValue("reason", reason)
                .log("a broker's port is closed");
        brokers.remove(brokerId);
    }

    private List<Node> known() {
        return brokers.known().entrySet().stream()
                .map(one -> new Node(
                        one.getKey(), one.getValue().host(), one.getValue().port()))
                .toList();
    }
}
