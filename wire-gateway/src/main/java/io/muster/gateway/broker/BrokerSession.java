package io.muster.gateway.broker;

import io.muster.gateway.channel.FailureOrder;
import io.muster.gateway.channel.HostNames;
import io.muster.gateway.config.PluginClasses;
import io.muster.gateway.config.UpstreamConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.HostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Muster's own connections to the upstream brokers, one request at a time: Kafka's network client with its versions, TLS and SASL,
 * used by one thread after the other.
 */
public final class BrokerSession implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;

    private final Metrics metrics = new Metrics();
    private final HostNames.Lookup lookup;
    private final FailureOrder<InetSocketAddress> failures = new FailureOrder<>();

    /** The latest connection of each node id, which may have ended. */
    private final Map<Integer, InetSocketAddress> connections = new HashMap<>();

    private final NetworkClient client;

    /** What the client is told when it resolves a name. By itself it tries one address per call, and those of one family only. */
    private InetAddress[] nextAddress = {};

    public BrokerSession(UpstreamConfig config) {
        this(config, InetAddress::getAllByName);
    }

    BrokerSession(UpstreamConfig config, HostNames.Lookup lookup) {
        this.lookup = lookup;
        this.client = newClient(config, Map.of(), metrics, host -> nextAddress);
    }

    /**
     * A network client of Muster's own principal, with one request at a time per connection.
     *
     * @param overrides client properties that replace the configured ones
     * @throws IllegalArgumentException with one line, if Kafka's client refuses the properties
     */
    static NetworkClient newClient(
            UpstreamConfig config, Map<String, Object> overrides, Metrics metrics, HostResolver resolver) {
        Map<String, Object> properties = new HashMap<>(config.clientProperties());
        properties.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, config.bootstrapServers());
        properties.putIfAbsent(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 500L);
        properties.putAll(overrides);
        try {
            return newClient(new AdminClientConfig(properties), config, metrics, resolver);
        } catch (KafkaException | LinkageError e) {
            throw unusable(e);
        }
    }

    /** Kafka wraps the reason several times. */
    static IllegalArgumentException unusable(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String reason = root instanceof ClassNotFoundException
                ? PluginClasses.missing(String.valueOf(root.getMessage()))
                : root.getMessage();
        return new IllegalArgumentException("upstream.properties: " + reason, failure);
    }

    private static NetworkClient newClient(
            AdminClientConfig properties, UpstreamConfig config, Metrics metrics, HostResolver resolver) {
        return ClientUtils.createNetworkClient(
                properties,
                config.bootstrapServers(),
                "muster",
                metrics,
                "muster-claims",
                new LogContext(),
                new ApiVersions(),
                Time.SYSTEM,
                1,
                CONNECT_TIMEOUT_MILLIS,
                null,
                new ManualMetadataUpdater(),
                resolver,
                null,
                null);
    }

    /**
     * Sends the request in the newest version that the broker has, and waits for the answer.
     *
     * @param timeoutMillis begins anew for each address of the broker's host that is tried
     * @throws UpstreamException if there is no answer in time
     */
    public AbstractResponse call(Node broker, AbstractRequest.Builder<?> request, int timeoutMillis)
            throws UpstreamException {
        Timer timer = Time.SYSTEM.timer(timeoutMillis);
        try {
            if (isConnected(broker)) {
                awaitConnection(broker, timer);
            } else {
                connect(broker, timer);
            }
            return answer(broker, request, timer);
        } catch (IOException | KafkaException e) {
            disconnect(broker);
            throw new UpstreamException(
                    request.apiKey().name + " to broker " + broker + " failed: " + e.getMessage(), e);
        }
    }

    /** As {@link #call}. A broker that has not heard from its controller yet names no broker and denies every topic; that is a failure. */
    MetadataResponse metadata(Node broker, MetadataRequest.Builder request, int timeoutMillis)
            throws UpstreamException {
        MetadataResponse answer = (MetadataResponse) call(broker, request, timeoutMillis);
        if (answer.data().brokers().isEmpty()) {
            throw giveUp(broker, "broker " + broker + " has no metadata yet");
        }
        return answer;
    }

    /** Closes the connection to a broker whose answer is useless, so that the next call tries another address of its host. */
    UpstreamException giveUp(Node broker, String reason) {
        disconnect(broker);
        return new UpstreamException(reason);
    }

    private void disconnect(Node broker) {
        Optional.ofNullable(connections.remove(broker.id())).ifPresent(failures::onFailure);
        client.disconnect(broker.idString());
    }

    /** Polls first, to notice a connection that the broker has closed. */
    private boolean isConnected(Node broker) {
        client.poll(0, Time.SYSTEM.milliseconds());
        return connections.containsKey(broker.id()) && !client.connectionFailed(broker);
    }

    /** Tries each address of the host. A refused login ends the search, because its reason must not be lost. */
    private void connect(Node broker, Timer timer) throws IOException {
        Iterator<InetSocketAddress> addresses = failures.sort(
                        HostNames.withPort(List.of(lookup.all(broker.host())), broker.port()))
                .iterator();
        while (true) {
            InetSocketAddress address = addresses.next();
            connections.put(broker.id(), address);
            nextAddress = new InetAddress[] {address.getAddress()};
            try {
                awaitConnection(broker, timer);
                return;
            } catch (IOException e) {
                if (!addresses.hasNext()) {
                    throw e;
                }
                failures.onFailure(address);
                forget(broker);
                timer.updateAndReset(timer.timeoutMs());
            }
        }
    }

    /** A connection that was lost is not made again before its back-off is over. */
    private void awaitConnection(Node broker, Timer timer) throws IOException {
        while (client.connectionFailed(broker)
                && client.connectionDelay(broker, timer.currentTimeMs()) > 0
                && timer.notExpired()) {
            long delayMillis = client.connectionDelay(broker, timer.currentTimeMs());
            client.poll(Math.min(delayMillis, timer.remainingMs()), timer.currentTimeMs());
            timer.update();
        }
        if (!NetworkClientUtils.awaitReady(
                client, broker, Time.SYSTEM, Math.min(timer.remainingMs(), CONNECT_TIMEOUT_MILLIS))) {
            throw new IOException("it took too long to connect");
        }
        timer.update();
    }

    /** Kafka's own way to wait for one answer notices a timeout below the client's default only when that is over. */
    private AbstractResponse answer(Node broker, AbstractRequest.Builder<?> request, Timer timer) throws IOException {
        ClientRequest framed = client.newClientRequest(
                broker.idString(), request, timer.currentTimeMs(), true, (int) timer.remainingMs(), null);
        client.send(framed, timer.currentTimeMs());
        while (client.active()) {
            List<ClientResponse> responses = client.poll(timer.remainingMs(), timer.currentTimeMs());
            timer.update();
            for (ClientResponse response : responses) {
                if (response.requestHeader().correlationId() == framed.correlationId()) {
                    return body(response);
                }
            }
        }
        throw new IOException("the session was closed before the answer came");
    }

    private static AbstractResponse body(ClientResponse response) throws IOException {
        if (response.wasDisconnected()) {
            throw new IOException("the connection ended before the answer came");
        }
        if (response.versionMismatch() != null) {
            throw response.versionMismatch();
        }
        return response.responseBody();
    }

    /** Closes the connection to the broker. The next call resolves its host name again, and has no back-off. */
    public void forget(Node broker) {
        connections.remove(broker.id());
        client.close(broker.idString());
    }

    /** Makes a call that waits in another thread fail soon. */
    public void interrupt() {
        client.initiateClose();
        client.wakeup();
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
    }
}
