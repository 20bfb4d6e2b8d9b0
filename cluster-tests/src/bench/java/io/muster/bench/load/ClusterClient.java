package io.muster.bench.load;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** What the clients of some bootstrap servers share: the API versions, the search for coordinators, and the connections to them. */
final class ClusterClient {
    /** The default {@code retry.backoff.ms} of Kafka's clients. */
    static final Duration RETRY_BACKOFF = Duration.ofMillis(100);

    /** Their default {@code request.timeout.ms}. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_GROUPS_PER_LOOKUP = 500;

    /** One of the connections to a coordinator. */
    private record Slot(String host, int port, int number) {}

    private final EventLoop loop;
    private final String software;
    private final List<InetSocketAddress> bootstrapServers;
    private final Map<Short, Short> maxVersions = new HashMap<>();
    private final Map<Slot, LoadConnection> connections = new HashMap<>();
    private final Map<String, Consumer<Node>> unresolved = new LinkedHashMap<>();
    private @Nullable LoadConnection bootstrap;
    private int bootstrapAttempts;
    private boolean lookingUp;

    /**
     * @param bootstrapServers {@code host:port}, separated by commas; the first is used for as long as it answers
     * @param likeJava whether it names itself as the Java client does, and has that client's request timeout
     */
    ClusterClient(EventLoop loop, String bootstrapServers, boolean likeJava) {
        this.loop = loop;
        this.software = likeJava ? "apache-kafka-java" : EncodedRequest.CLIENT_ID;
        this.bootstrapServers = Arrays.stream(bootstrapServers.split(","))
                .map(server -> new InetSocketAddress(Utils.getHost(server), Utils.getPort(server)))
                .toList();
        if (likeJava) {
            expireRequests();
        }
    }

    private void expireRequests() {
        List.copyOf(connections.values()).forEach(connection -> connection.expire(REQUEST_TIMEOUT));
        if (bootstrap != null) {
            bootstrap.expire(REQUEST_TIMEOUT);
        }
        loop.schedule(Duration.ofSeconds(1), this::expireRequests);
    }

    /** Begins to connect, if need be. */
    boolean isBootstrapped() {
        return bootstrap().isReady();
    }

    short version(ApiKeys key) {
        short offered = Objects.requireNonNull(maxVersions.get(key.id), () -> "the server does not offer " + key);
        return (short) Math.min(offered, key.latestVersion(false));
    }

    /** An open connection, which replaces one that has ended. */
    LoadConnection connection(Node coordinator, int number) {
        Slot slot = new Slot(coordinator.host(), coordinator.port(), number);
        LoadConnection connection = connections.get(slot);
        if (connection == null || !connection.isOpen()) {
            connection = open(new InetSocketAddress(coordinator.host(), coordinator.port()));
            connections.put(slot, connection);
        }
        return connection;
    }

    /** Asks until there is an answer. A group has one search at a time. */
    void findCoordinator(String groupId, Consumer<Node> onFound) {
        unresolved.put(groupId, onFound);
        if (!lookingUp) {
            lookingUp = true;
            loop.schedule(Duration.ZERO, this::lookUp);
        }
    }

    private void lookUp() {
        lookingUp = !unresolved.isEmpty();
        if (!lookingUp) {
            return;
        }
        List<String> groupIds =
                unresolved.keySet().stream().limit(MAX_GROUPS_PER_LOOKUP).toList();
        short version = version(ApiKeys.FIND_COORDINATOR);
        bootstrap()
                .send(
                        new EncodedRequest(new FindCoordinatorRequestData().setCoordinatorKeys(groupIds), version),
                        body -> onCoordinators(new FindCoordinatorResponseData(body, version)),
                        () -> loop.schedule(RETRY_BACKOFF, this::lookUp));
    }

    private void onCoordinators(FindCoordinatorResponseData response) {
        Duration pause = Duration.ZERO;
        for (FindCoordinatorResponseData.Coordinator found : response.coordinators()) {
            if (found.errorCode() == Errors.NONE.code()) {
                Objects.requireNonNull(unresolved.remove(found.key()))
                        .accept(new Node(found.nodeId(), found.host(), found.port()));
            } else {
                pause = RETRY_BACKOFF;
            }
        }
        loop.schedule(pause, this::lookUp);
    }

    private LoadConnection bootstrap() {
        if (bootstrap == null || !bootstrap.isOpen()) {
            bootstrap = open(bootstrapServers.get(bootstrapAttempts++ % bootstrapServers.size()));
        }
        return bootstrap;
    }

    private LoadConnection open(InetSocketAddress address) {
        return new LoadConnection(loop, address, software, this::onVersions);
    }

    private void onVersions(ApiVersionsResponseData response) {
        response.apiKeys().forEach(api -> maxVersions.put(api.apiKey(), api.maxVersion()));
    }
}
