package io.muster.gateway.broker.metadata;

import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.BrokerFile;
import io.muster.gateway.broker.ClusterView;
import io.muster.gateway.upstream.UpstreamException;
import io.muster.support.Scheduler;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link KnownBrokers} of a process without a gateway current. Such a process needs the brokers only to read lag. */
public final class BrokerRefresh implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerRefresh.class);

    private final BrokerClient client;
    private final Optional<BrokerFile> file;

    /** Not the client's, because it writes the file. */
    private final Scheduler thread = new Scheduler("broker-refresh");

    /** Starts at once. */
    public BrokerRefresh(BrokerClient client) {
        this.client = client;
        this.file = BrokerFile.of(client.config());
        thread.every(0, client.config().watch().period().toMillis(), this::refresh);
    }

    private void refresh() {
        try {
            ClusterView view =
                    UpstreamException.await(client.brokers().askAny(broker -> ClusterView.of(client, broker)));
            client.brokers().update(view, view.brokers());
            file.ifPresent(kept -> kept.write(view));
        } catch (UpstreamException | RuntimeException e) {
            LOG.debug("the brokers cannot be listed", e);
        }
    }

    @Override
    public void close() {
        thread.closeAndWait();
    }
}
