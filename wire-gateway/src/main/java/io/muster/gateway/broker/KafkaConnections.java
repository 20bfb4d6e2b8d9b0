package io.muster.gateway.broker;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.muster.gateway.channel.HostNames;
import io.muster.gateway.config.Kerberos;
import io.muster.gateway.config.PluginClasses;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.upstream.UpstreamException;
import io.muster.support.LogThrottle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The sockets of a {@link BrokerClient}, on Kafka's network client with its versions, TLS and SASL. That client keeps one connection per
 * node id, so each connection gets an id of its own. Confined to the client's thread, except for {@link #wakeUp}.
 */
final class KafkaConnections implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaConnections.class);

    /** For the requests that Kafka's client sends by itself. */
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 10_000;

    /** A request quota mutes a connection for one quota window at most, a second by default. Other quotas have no bound. */
    private static final int MAX_THROTTLE_MILLIS = 10_000;

    private final Metrics metrics = new Metrics();
    private final LogThrottle warnings = LogThrottle.oncePer(Duration.ofMinutes(1));
    private final LogThrottle quotaWarnings = LogThrottle.oncePer(Duration.ofMinutes(10));
    private final Map<String, Connection> byId = new HashMap<>();
    private final Queue<NotReady> notReady = new ArrayDeque<>();
    private final HostNames names;
    private final BrokerNetwork thread;
    private final Selector selector;
    private final NetworkClient client;
    private int lastId;

    /** What Kafka's client gets when it resolves a name. By itself it would block, and try the addresses of one family only. */
    private InetAddress[] nextAddress = {};

    private record NotReady(Connection connection, long deadlineNanos, CompletableFuture<BrokerConnection> ready) {}

    /** @throws IllegalArgumentException with one line, if the client properties are unusable or the login fails */
    KafkaConnections(UpstreamConfig config, HostNames names, BrokerNetwork thread, int maxResponseBytes) {
        this.names = names;
        this.thread = thread;
        LogContext log = new LogContext();
        try {
            AdminClientConfig properties = config.adminConfig();
            this.selector = new Selector(
                    maxResponseBytes,
                    properties.getLong(AdminClientConfig.CONNECTIONS_MAX_IDLE_MS_CONFIG),
                    metrics,
                    Time.SYSTEM,
                    "muster",
                    Map.of(),
                    /* metricsPerConnection= */ false,
                    Kerberos.hostOf(config)
                            .map(host -> KerberosChannelBuilder.of(host, properties, log))
                            .orElseGet(() -> ClientUtils.createChannelBuilder(properties, Time.SYSTEM, log)),
                    log);
            this.client = newClient(properties, log);
        } catch (RuntimeException | LinkageError e) {
            throw PluginClasses.unusable(e);
        }
    }

    /** It does not back off, because no connection is opened twice. Callers wait before they try again. */
    private NetworkClient newClient(AdminClientConfig properties, LogContext log) {
        return new NetworkClient(
                new ManualMetadataUpdater(),
                /* metadata= */ null,
                selector,
                "muster",
                /* maxInFlightRequestsPerConnection= */ 1,
                /* reconnectBackoffMs= */ 0,
                /* reconnectBackoffMax= */ 0,
                properties.getInt(AdminClientConfig.SEND_BUFFER_CONFIG),
                properties.getInt(AdminClientConfig.RECEIVE_BUFFER_CONFIG),
                HANDSHAKE_TIMEOUT_MILLIS,
                properties.getLong(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG),
                properties.getLong(AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG),
                Time.SYSTEM,
                /* discoverBrokerVersions= */ true,
                new ApiVersions(),
                /* throttleTimeSensor= */ null,
                log,
                host -> nextAddress,
                /* clientTelemetrySender= */ null,
                /* rebootstrapTriggerMs= */ Long.MAX_VALUE,
                MetadataRecoveryStrategy.NONE,
                BootstrapConfiguration.DISABLED,
                /* metadataClusterCheckEnable= */ false);
    }

    /** See {@link BrokerNetwork#connect}. The host is looked up on another thread, because a name server may be silent. */
    CompletableFuture<BrokerConnection> open(Node broker, int timeoutMillis) {
        return names.find(broker.host(), broker.port())
                .exceptionally(unknown -> List.of())
                .thenComposeAsync(
                        found -> found.isEmpty()
                                ? failedFuture(UpstreamException.at(broker, "has no address"))
                                : open(broker, found.iterator(), timeoutMillis),
                        thread);
    }

    /** A refused login ends the search, because its reason must not be lost. */
    private CompletableFuture<BrokerConnection> open(
            Node broker, Iterator<InetSocketAddress> addresses, int timeoutMillis) {
        Connection connection = new Connection(new Node(--lastId, broker.host(), broker.port()), addresses.next());
        nextAddress = new InetAddress[] {connection.address.getAddress()};
        client.ready(connection.node, Time.SYSTEM.milliseconds());
        byId.put(connection.node.idString(), connection);
        return connection
                .ready(timeoutMillis)
                .exceptionallyCompose(failure -> addresses.hasNext() && !UpstreamException.isRefusedLogin(failure)
                        ? open(broker, addresses, timeoutMillis)
                        : failedFuture(failure));
    }

    /** Reads and writes what the sockets allow, and completes the futures that this decides. */
    void poll(long timeoutMillis) {
        for (ClientResponse response : responses(timeoutMillis)) {
            Optional.ofNullable(byId.get(response.destination())).ifPresent(to -> to.onResponse(response));
        }
        for (int left = notReady.size(); left > 0; left--) {
            check(notReady.remove());
        }
    }

    void wakeUp() {
        client.wakeup();
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
    }

    /** A response that cannot be parsed makes Kafka's client drop all others of the same poll, so their connections are closed too. */
    private List<ClientResponse> responses(long timeoutMillis) {
        try {
            return client.poll(timeoutMillis, Time.SYSTEM.milliseconds());
        } catch (RuntimeException e) {
            warnings.at(LOG, Level.WARN).addKeyValue("reason", e).log("a broker's response cannot be read");
            List<String> affected = new ArrayList<>(selector.disconnected().keySet());
            selector.completedReceives().forEach(receive -> affected.add(receive.source()));
            affected.forEach(id -> Optional.ofNullable(byId.get(id)).ifPresent(Connection::closeAsFailed));
            return List.of();
        }
    }

    private void check(NotReady waiting) {
        Connection connection = waiting.connection();
        boolean open = connection.isOpen();
        if (open && connection.hasShakenHands()) {
            waiting.ready().complete(connection);
        } else if (open && System.nanoTime() - waiting.deadlineNanos() < 0) {
            notReady.add(waiting);
        } else {
            UpstreamException failure =
                    connection.failure(open ? "took too long to connect" : "cannot be reached", open);
            connection.closeAsFailed();
            waiting.ready().completeExceptionally(failure);
        }
    }

    private final class Connection implements BrokerConnection {
        private final Node node;
        private final InetSocketAddress address;

        /** The response to the latest request. */
        private CompletableFuture<AbstractResponse> response = new CompletableFuture<>();

        Connection(Node node, InetSocketAddress address) {
            this.node = node;
            this.address = address;
        }

        @Override
        public CompletableFuture<AbstractResponse> call(AbstractRequest.Builder<?> request, int timeoutMillis) {
            return ready(timeoutMillis).thenCompose(ready -> {
                long now = Time.SYSTEM.milliseconds();
                int throttleMillis = (int) client.throttleDelayMs(node, now);
                if (throttleMillis > MAX_THROTTLE_MILLIS) {
                    // A later call gets a new connection, because the quota may have been raised by then.
                    close();
                    return failedFuture(UpstreamException.throttled(node, throttleMillis));
                }
                if (throttleMillis > 0) {
                    return thread.after(throttleMillis).thenCompose(over -> call(request, timeoutMillis));
                }
                client.send(client.newClientRequest(node.idString(), request, now, true, timeoutMillis, null), now);
                response = new CompletableFuture<>();
                return response;
            });
        }

        /** Kafka's client calls a throttled connection not ready, although the broker has answered on it. */
        boolean hasShakenHands() {
            long now = Time.SYSTEM.milliseconds();
            return client.isReady(node, now) || client.throttleDelayMs(node, now) > 0;
        }

        CompletableFuture<BrokerConnection> ready(int timeoutMillis) {
            CompletableFuture<BrokerConnection> ready = new CompletableFuture<>();
            check(new NotReady(this, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis), ready));
            return ready;
        }

        void onResponse(ClientResponse received) {
            CompletableFuture<AbstractResponse> waiting = response;
            response = new CompletableFuture<>();
            if (received.versionMismatch() != null) {
                waiting.completeExceptionally(received.versionMismatch());
            } else if (received.wasDisconnected()) {
                UpstreamException failure =
                        failure("did not answer " + received.requestHeader().apiKey().name, received.wasTimedOut());
                closeAsFailed();
                waiting.completeExceptionally(failure);
            } else {
                warnIfThrottled(received.responseBody());
                waiting.complete(received.responseBody());
            }
        }

        private void warnIfThrottled(AbstractResponse body) {
            if (body.throttleTimeMs() > 0) {
                quotaWarnings
                        .at(LOG, Level.WARN)
                        .addKeyValue("broker", node.host() + ":" + node.port())
                        .addKeyValue("request", body.apiKey().name)
                        .addKeyValue("throttleMillis", body.throttleTimeMs())
                        .log(
                                "a broker's quota slows Muster's own requests; raise it for Muster's principal or the client id muster");
            }
        }

        /** A refused login, which may be a re-authentication, says more than {@code what} happened. */
        UpstreamException failure(String what, boolean timedOut) {
            AuthenticationException refusal = client.authenticationException(node);
            if (refusal != null) {
                return UpstreamException.refusedLogin(node, refusal);
            }
            return timedOut ? UpstreamException.timedOut(node, what) : UpstreamException.at(node, what);
        }

        @Override
        public boolean isOpen() {
            return byId.containsKey(node.idString()) && !client.connectionFailed(node);
        }

        @Override
        public void close() {
            if (byId.remove(node.idString()) != null) {
                client.close(node.idString());
                response.completeExceptionally(UpstreamException.at(node, "was disconnected before it answered"));
            }
        }

        @Override
        public void closeAsFailed() {
            names.onFailure(address);
            close();
        }
    }
}
