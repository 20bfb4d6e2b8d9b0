package io.muster.gateway.broker;

import io.muster.gateway.upstream.UpstreamException;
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
import org.apache.kafka.common.requests.FindCoordinatorResponse;

/** Finds and remembers which upstream broker coordinates which group. Confined to the network's thread. */
public final class CoordinatorLookup {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int GROUPS_PER_REQUEST = 500;

    private final Map<String, Node> known = new HashMap<>();
    private final Map<Node, ConnectionPool> pools = new HashMap<>();
    private final BrokerNetwork network;
    private final KnownBrokers brokers;
    private final BatchedQuery<Coordinator> query;
    private int turn;

    public CoordinatorLookup(BrokerNetwork network, KnownBrokers brokers) {
        this.network = network;
        this.brokers = brokers;
        this.query = new BatchedQuery<>(network, GROUPS_PER_REQUEST, this::ask);
    }

    /** The group's coordinator; fails with {@link UpstreamException} if no broker can be asked or upstream has none. */
    public CompletableFuture<Node> find(String groupId) {
        Node before = known.get(groupId);
        return before != null
                ? CompletableFuture.completedFuture(before)
                : query.ask(groupId).thenCompose(found -> remember(groupId, found));
    }

    public void forget(String groupId) {
        known.remove(groupId);
    }

    private CompletableFuture<Map<String, Coordinator>> ask(List<String> groupIds) {
        FindCoordinatorRequestData data = new FindCoordinatorRequestData().setCoordinatorKeys(groupIds);
        return brokers.askAny(
                        brokers.candidates(turn),
                        broker -> pools.computeIfAbsent(broker, added -> new ConnectionPool(network, added, 1))
                                .call(new FindCoordinatorRequest.Builder(data), TIMEOUT_MILLIS))
                .thenApply(
                        response -> onAnswer(byGroup(((FindCoordinatorResponse) response).coordinators(), groupIds)));
    }

    /** A broker that is starting or lags knows no coordinator, so the retry goes to another. */
    private Map<String, Coordinator> onAnswer(Map<String, Coordinator> answer) {
        if (answer.values().stream().allMatch(one -> one.errorCode() == Errors.COORDINATOR_NOT_AVAILABLE.code())) {
            turn++;
        }
        return answer;
    }

    /** Before version 4 the answer is about one group and does not name it. */
    static Map<String, Coordinator> byGroup(List<Coordinator> found, List<String> groupIds) {
        return groupIds.size() == 1
                ? Map.of(groupIds.get(0), found.get(0))
                : found.stream().collect(Collectors.toMap(Coordinator::key, one -> one));
    }

    private CompletableFuture<Node> remember(String groupId, Coordinator found) {
        Errors error = Errors.forCode(found.errorCode());
        if (error != Errors.NONE) {
            return CompletableFuture.failedFuture(new UpstreamException(
                    "upstream has no coordinator of group " + groupId + ": " + error.message(), error.exception()));
        }
        Node broker = BrokerCalls.nodeOf(found);
        known.put(groupId, broker);
        return CompletableFuture.completedFuture(broker);
    }
}
