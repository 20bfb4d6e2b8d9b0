package io.muster.cluster.soak;

import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member's connection to a gateway; when it breaks or stays silent, another gateway's turn comes. */
final class RoamingConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RoamingConnection.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final MusterCluster muster;
    private final Random random;
    private @Nullable RawKafka connection;

    RoamingConnection(MusterCluster muster, Random random) {
        this.muster = muster;
        this.random = random;
    }

    /** Connects unless it is connected; returns whether a request can be sent. */
    boolean open() {
        if (connection == null) {
            MusterNode node = muster.nodes().get(random.nextInt(muster.nodes().size()));
            try {
                connection = new RawKafka(node.host(), node.gatewayPort()).waitAtMost(TIMEOUT);
            } catch (UncheckedIOException e) {
                LOG.debug("no connection to {}", node.id(), e);
            }
        }
        return connection != null;
    }

    /** The answer; empty if none came in time. */
    <T extends ApiMessage> Optional<T> ask(ApiKeys api, int version, ApiMessage request, Class<T> type) {
        if (!open()) {
            return Optional.empty();
        }
        try {
            return Optional.of(connection.call(api, version, request, type));
        } catch (UncheckedIOException e) {
            LOG.debug("no answer to {}", api, e);
            leave();
            return Optional.empty();
        }
    }

    /** The next request goes by another connection. */
    void leave() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    @Override
    public void close() {
        leave();
    }
}
