package io.muster.gateway.broker.metadata;

import io.muster.gateway.broker.BrokerFile;
import io.muster.gateway.broker.BrokerNetwork;
import io.muster.gateway.broker.BrokerSession;
import io.muster.gateway.broker.ClusterView;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.broker.UpstreamException;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.support.DaemonThreads;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link KnownBrokers} of a process without a gateway current. Such a process needs the brokers only to read lag. */
public final class BrokerRefresh implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerRefresh.class);

    private final UpstreamConfig config;
    private final KnownBrokers known;
    private final Optional<BrokerFile> file;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("broker-refresh"));
    private volatile @Nullable BrokerSession session;

    /** Starts at once. */
    public BrokerRefresh(UpstreamConfig config, KnownBrokers known) {
        this.config = config;
        this.known = known;
        this.file = BrokerFile.of(config);
        var unused = thread.scheduleWithFixedDelay(
                this::refresh, 0, config.watch().period().toMillis(), TimeUnit.MILLISECONDS);
    }

    private void refresh() {
        try {
            ClusterView view = known.askAny(this::ask);
            known.update(view, view.brokers());
            file.ifPresent(kept -> kept.write(view));
        } catch (UpstreamException | RuntimeException e) {
            LOG.debug("the brokers cannot be listed", e);
        }
    }

    /** The session is made here, because a coordinator must start even if its login to the brokers fails. */
    private ClusterView ask(Node broker) throws UpstreamException {
        BrokerSession open = session;
        if (open == null) {
            open = new BrokerSession(config);
            session = open;
        }
        return ClusterView.of(broker, open);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        Optional.ofNullable(session).ifPresent(BrokerSession::interrupt);
        if (BrokerNetwork.ends(thread)) {
            Optional.ofNullable(session).ifPresent(BrokerSession::close);
        }
    }
}
