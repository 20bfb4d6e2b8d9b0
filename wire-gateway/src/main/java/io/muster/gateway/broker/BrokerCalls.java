package io.muster.gateway.broker;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.muster.gateway.upstream.UpstreamException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * Sends the requests of one purpose on connections of their own, so that neither another purpose nor another broker holds them up.
 * Thread-safe.
 */
public final class BrokerCalls {
    private static final int CONNECTIONS_PER_BROKER = 2;

    /** Kafka's messages keep topics in a table that probes linearly, here and on the broker. Clients can choose names that collide. */
    private static final int TOPICS_PER_REQUEST = 250;

    private final BrokerNetwork network;
    private final KnownBrokers brokers;
    private final int timeoutMillis;
    private final long maxQueuedNanos;

    /** Confined to the client's thread. */
    private final Map<Node, ConnectionPool> pools = new HashMap<>();

    /** @param timeoutMillis for a connection, and again for a response */
    public BrokerCalls(BrokerClient client, int timeoutMillis) {
        this(client, timeoutMillis, Long.MAX_VALUE);
    }

    /** @param maxQueuedMillis a request that has waited this long behind others is dropped, so that they do not pile up at a slow broker */
    public BrokerCalls(BrokerClient client, int timeoutMillis, long maxQueuedMillis) {
        this(client, client.brokers(), timeoutMillis, maxQueuedMillis);
    }

    public BrokerCalls(BrokerNetwork network, KnownBrokers brokers, int timeoutMillis, long maxQueuedMillis) {
        this.network = network;
        this.brokers = brokers;
        this.timeoutMillis = timeoutMillis;
        this.maxQueuedNanos = TimeUnit.MILLISECONDS.toNanos(maxQueuedMillis);
    }

    /** See {@link BrokerConnection#call}. */
    public <R extends AbstractResponse> CompletableFuture<R> call(
            Node broker, AbstractRequest.Builder<?> request, Class<R> responseType) {
        return use(broker, connection -> connection.call(request, timeoutMillis).thenApply(responseType::cast));
    }

    /** Lends {@code user} a connection to the broker until its future completes. */
    public <T> CompletableFuture<T> use(Node broker, Function<BrokerConnection, CompletableFuture<T>> user) {
        long startNanos = network.nanoTime();
        return network.submit(() -> {
            ConnectionPool pool = pools.computeIfAbsent(
                    broker,
                    added -> new ConnectionPool(
                            network, added, CONNECTIONS_PER_BROKER, timeoutMillis, ConnectionPool.IDLE));
            boolean queued = pool.isFull();
            return pool.use(connection -> queued && network.nanoTime() - startNanos > maxQueuedNanos
                    ? failedFuture(new TimeoutException("the brokers have not yet answered earlier requests"))
                    : user.apply(connection));
        });
    }

    /** The metadata of any number of topics, in one request after the other. */
    public CompletableFuture<List<MetadataResponse>> metadataInParts(Node broker, List<String> topics) {
        List<MetadataResponse> responses = new ArrayList<>();
        CompletableFuture<Void> added = completedFuture(null);
        for (int first = 0; first < topics.size(); first += TOPICS_PER_REQUEST) {
            List<String> some = topics.subList(first, Math.min(topics.size(), first + TOPICS_PER_REQUEST));
            added = added.thenCompose(before -> metadata(broker, some)).thenAccept(responses::add);
        }
        return added.thenApply(all -> responses);
    }

    /** The same, from the first broker that has it. */
    public CompletableFuture<List<MetadataResponse>> metadataInParts(List<String> topics) {
        return brokers.askAny(broker -> metadataInParts(broker, topics));
    }

    /** Fails if the broker is starting, or belongs to another cluster. */
    public CompletableFuture<MetadataResponse> metadata(Node broker, List<String> topics) {
        return metadata(broker, new MetadataRequest.Builder(topics, false));
    }

    /** The same for all topics that Muster may describe. Decoding them occupies the client's thread. */
    public CompletableFuture<MetadataResponse> allTopics(Node broker) {
        return metadata(broker, MetadataRequest.Builder.allTopics());
    }

    private CompletableFuture<MetadataResponse> metadata(Node broker, MetadataRequest.Builder request) {
        return use(
                broker,
                connection -> metadata(connection, broker, request, timeoutMillis)
                        .thenCompose(response -> brokers.isForeign(response.clusterId())
                                ? reject(connection, broker, "belongs to another cluster")
                                : completedFuture(response)));
    }

    /** A broker that has no metadata from its controller yet names no broker and denies every topic. That is a failure. */
    static CompletableFuture<MetadataResponse> metadata(
            BrokerConnection connection, Node broker, MetadataRequest.Builder request, int timeoutMillis) {
        return connection
                .call(request, timeoutMillis)
                .thenApply(MetadataResponse.class::cast)
                .thenCompose(response -> response.data().brokers().isEmpty()
                        ? reject(connection, broker, "has no metadata yet")
                        : completedFuture(response));
    }

    /** The coordinators of these groups or their errors, as one broker knows them. */
    public CompletableFuture<List<Coordinator>> findCoordinators(Node broker, List<String> groupIds) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setCoordinatorKeys(groupIds);
        return call(broker, new FindCoordinatorRequest.Builder(request), FindCoordinatorResponse.class)
                .thenApply(FindCoordinatorResponse::coordinators);
    }

    public static Node nodeOf(Coordinator found) {
        return new Node(found.nodeId(), found.host(), found.port());
    }

    private static <T> CompletableFuture<T> reject(BrokerConnection connection, Node broker, String why) {
        connection.closeAsFailed();
        return failedFuture(UpstreamException.at(broker, why));
    }
}
