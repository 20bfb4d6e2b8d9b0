package io.muster.gateway.broker;

import io.muster.gateway.channel.HostNames;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.support.DaemonThreads;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One thread that drives any number of Muster's own connections to the brokers, with Kafka's network client for versions, TLS and SASL.
 * That client keeps one connection per node id, so each connection is a {@link Node} with an id of its own. Only {@link #execute} and
 * {@link #close} may be called from other threads; all futures complete on this one.
 */
public final class BrokerNetwork implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerNetwork.class);

    private static final long CLOSE_TIMEOUT_MILLIS = 5_000;

    /** The network client notices a timeout only between polls. */
    private static final long LONGEST_POLL_MILLIS = 250;

    /** The shard leader backs off after a failure. */
    private static final Map<String, Object> NO_BACK_OFF = Map.of(
            CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG,
            0L,
            CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG,
            0L);

    private final Metrics metrics = new Metrics();
    private final HostNames names;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Queue<Scheduled> scheduled = new PriorityQueue<>((a, b) -> Long.signum(a.dueNanos() - b.dueNanos()));
    private final Queue<NotReady> notReady = new ArrayDeque<>();
    private final ExecutorService thread = Executors.newSingleThreadExecutor(DaemonThreads.named("claims"));
    private final NetworkClient client;
    private int lastConnectionId;

    /** What the client is told when it resolves a name. */
    private InetAddress[] nextAddress = {};

    private record Scheduled(long dueNanos, Runnable task) {}

    private record NotReady(Node connection, long deadlineNanos, CompletableFuture<Node> ready) {}

    /** @throws IllegalArgumentException if the client properties are unusable */
    public BrokerNetwork(UpstreamConfig config) {
        this(config, new HostNames());
    }

    /** @param names is closed with the network */
    BrokerNetwork(UpstreamConfig config, HostNames names) {
        this.names = names;
        this.client = BrokerSession.newClient(config, NO_BACK_OFF, metrics, host -> nextAddress);
        thread.execute(this::loop);
    }

    /** Runs a task on the network's thread, unless the network is closed first. */
    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        client.wakeup();
    }

    public void schedule(long delayMillis, Runnable task) {
        scheduled.add(new Scheduled(nanosIn(delayMillis), task));
    }

    /** Names a connection without opening it. The client keeps metrics per name for ever, so callers reuse names. */
    Node newConnection(Node broker) {
        return new Node(--lastConnectionId, broker.host(), broker.port());
    }

    /**
     * Opens and authenticates a connection. The host is looked up on another thread, because a name server may be silent.
     *
     * @param timeoutMillis for each address of the host
     */
    CompletableFuture<Node> open(Node connection, int timeoutMillis) {
        return names.find(connection.host(), connection.port())
                .exceptionally(unknown -> List.of())
                .thenComposeAsync(
                        found -> found.isEmpty()
                                ? CompletableFuture.failedFuture(failure(connection, "has no address"))
                                : open(connection, found.iterator(), timeoutMillis),
                        this);
    }

    /** A refused login ends the search, because its reason must not be lost. */
    private CompletableFuture<Node> open(Node connection, Iterator<InetSocketAddress> addresses, int timeoutMillis) {
        InetSocketAddress address = addresses.next();
        nextAddress = new InetAddress[] {address.getAddress()};
        client.ready(connection, Time.SYSTEM.milliseconds());
        return ready(connection, timeoutMillis).exceptionallyCompose(failure -> {
            names.onFailure(address);
            return addresses.hasNext() && client.authenticationException(connection) == null
                    ? open(connection, addresses, timeoutMillis)
                    : CompletableFuture.failedFuture(failure);
        });
    }

    /** Whether a connection that was opened has not ended since. */
    boolean isOpen(Node connection) {
        return !client.connectionFailed(connection);
    }

    void disconnect(Node connection) {
        client.disconnect(connection.idString());
    }

    /**
     * Sends a request on an open connection, in the newest version that the broker has. Fails with {@link UpstreamException} without an
     * answer in time, and with {@link UnsupportedVersionException} if the broker has no version for it.
     */
    public CompletableFuture<AbstractResponse> call(
            Node connection, AbstractRequest.Builder<?> request, int timeoutMillis) {
        return ready(connection, timeoutMillis).thenCompose(ready -> {
            CompletableFuture<AbstractResponse> answer = new CompletableFuture<>();
            long now = Time.SYSTEM.milliseconds();
            // What follows an answer may send again, which must not happen within the client's poll.
            client.send(
                    client.newClientRequest(
                            connection.idString(),
                            request,
                            now,
                            true,
                            timeoutMillis,
                            response -> tasks.add(() -> complete(answer, response, connection))),
                    now);
            return answer;
        });
    }

    @Override
    public void close() {
        thread.shutdown();
        client.wakeup();
        if (ends(thread)) {
            client.close();
            metrics.close();
        }
        names.close();
    }

    /** Whether the threads of a service that was shut down end soon: only then may what they use be closed. */
    public static boolean ends(ExecutorService service) {
        try {
            if (service.awaitTermination(CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                return true;
            }
            LOG.warn("requests to the brokers did not stop in time");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private void loop() {
        while (!thread.isShutdown()) {
            try {
                runTasks();
                client.poll(pollMillis(), Time.SYSTEM.milliseconds());
                for (int left = notReady.size(); left > 0; left--) {
                    check(notReady.remove());
                }
            } catch (RuntimeException e) {
                LOG.error("a step of the claim operations failed", e);
            }
        }
    }

    private void runTasks() {
        while (!scheduled.isEmpty() && isPast(scheduled.element().dueNanos())) {
            tasks.add(scheduled.remove().task());
        }
        for (int left = tasks.size(); left > 0; left--) {
            tasks.remove().run();
        }
    }

    private long pollMillis() {
        if (!tasks.isEmpty()) {
            return 0;
        }
        if (scheduled.isEmpty()) {
            return LONGEST_POLL_MILLIS;
        }
        long leftMillis = TimeUnit.NANOSECONDS.toMillis(scheduled.element().dueNanos() - System.nanoTime());
        return Math.max(1, Math.min(leftMillis, LONGEST_POLL_MILLIS));
    }

    /** An open connection is not ready while the broker throttles it. */
    private CompletableFuture<Node> ready(Node connection, int timeoutMillis) {
        CompletableFuture<Node> ready = new CompletableFuture<>();
        check(new NotReady(connection, nanosIn(timeoutMillis), ready));
        return ready;
    }

    private void check(NotReady waiting) {
        Node connection = waiting.connection();
        if (client.isReady(connection, Time.SYSTEM.milliseconds())) {
            waiting.ready().complete(connection);
        } else if (!isOpen(connection)) {
            KafkaException refused = client.authenticationException(connection);
            String why = refused == null ? "cannot be reached" : "refused Muster's principal: " + refused.getMessage();
            waiting.ready().completeExceptionally(failure(connection, why));
        } else if (isPast(waiting.deadlineNanos())) {
            disconnect(connection);
            waiting.ready().completeExceptionally(failure(connection, "took too long to connect"));
        } else {
            notReady.add(waiting);
        }
    }

    private static void complete(CompletableFuture<AbstractResponse> answer, ClientResponse response, Node connection) {
        if (response.versionMismatch() != null) {
            answer.completeExceptionally(response.versionMismatch());
        } else if (response.wasDisconnected()) {
            answer.completeExceptionally(failure(
                    connection, "did not answer " + response.requestHeader().apiKey().name));
        } else {
            answer.complete(response.responseBody());
        }
    }

    private static UpstreamException failure(Node connection, String what) {
        return new UpstreamException("the broker at " + connection.host() + ":" + connection.port() + " " + what);
    }

    private static long nanosIn(long millis) {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private static boolean isPast(long nanos) {
        return System.nanoTime() - nanos >= 0;
    }
}
