package io.muster.gateway.upstream;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.utils.Utils;

/** Finds and remembers which upstream broker coordinates which group. Confined to the network's thread. */
final class CoordinatorLookup {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int GROUPS_PER_REQUEST = 500;

    private final Map<String, Node> known = new HashMap<>();
    private final List<ConnectionPool> bootstrap;
    private final BatchedQuery<Coordinator> query;
    private int answering;

    /** @param bootstrapServers {@code host:port} of the brokers to ask */
    CoordinatorLookup(BrokerNetwork network, List<String> bootstrapServers) {
        this.bootstrap = bootstrapServers.stream()
                .map(server -> new Node(-1, Utils.getHost(server), Utils.getPort(server)))
                .map(broker -> new ConnectionPool(network, broker, 1))
                .toList();
        this.query = new BatchedQuery<>(network, GROUPS_PER_REQUEST, groupIds -> ask(groupIds, bootstrap.size()));
    }

    /** The group's coordinator; fails with {@link UpstreamException} if no broker can be asked or upstream has none. */
    CompletableFuture<Node> find(String groupId) {
        Node before = known.get(groupId);
        return before != null
                ? CompletableFuture.completedFuture(before)
                : query.ask(groupId).thenCompose(found -> remember(groupId, found));
    }

    void forget(String groupId) {
        known.remove(groupId);
    }

    /** Begins with the broker that answered last: one that is silent costs its time once. */
    private CompletableFuture<Map<String, Coordinator>> ask(List<String> groupIds, int tries) {
        FindCoordinatorRequestData data = new FindCoordinatorRequestData()
                .setKeyType(CoordinatorType.GROUP.id())
                .setCoordinatorKeys(groupIds);
        return bootstrap
                .get(answering)
                .call(new FindCoordinatorRequest.Builder(data), TIMEOUT_MILLIS)
                .thenApply(response -> byGroup((FindCoordinatorResponse) response, groupIds))
                .exceptionallyCompose(failure -> {
                    answering = (answering + 1) % bootstrap.size();
                    return tries > 1 ? ask(groupIds, tries - 1) : CompletableFuture.failedFuture(failure);
                });
    }

    /** Before version 4 the answer is about one group and does not name it. */
    private static Map<String, Coordinator> byGroup(FindCoordinatorResponse response, List<String> groupIds) {
        return groupIds.size() == 1
                ? Map.of(groupIds.get(0), response.coordinators().get(0))
                : response.coordinators().stream().collect(Collectors.toMap(Coordinator::key, found -> found));
    }

    private CompletableFuture<Node> remember(String groupId, Coordinator found) {
        Errors error = Errors.forCode(found.errorCode());
        if (error != Errors.NONE) {
            return CompletableFuture.failedFuture(
                    new UpstreamException("upstream has no coordinator of group " + groupId + ": " + error.message()));
        }
        Node broker = new Node(found.nodeId(), found.host(), found.port());
        known.put(groupId, broker);
        return CompletableFuture.completedFuture(broker);
    }
}
