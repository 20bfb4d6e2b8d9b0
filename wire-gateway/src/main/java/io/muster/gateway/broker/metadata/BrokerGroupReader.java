package io.muster.gateway.broker.metadata;

import io.muster.core.collection.SafeCopies;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.gateway.upstream.BrokerGroups;
import io.muster.gateway.upstream.VirtualBrokers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the groups of their coordinators, as Muster's own principal: a client's connection leads to one broker only. */
public final class BrokerGroupReader implements BrokerGroups {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerGroupReader.class);
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final long TOTAL_MILLIS = 10_000;

    private final VirtualBrokers brokers;
    private final BrokerCalls calls;

    public BrokerGroupReader(BrokerClient client, VirtualBrokers brokers) {
        this.brokers = brokers;
        this.calls = new BrokerCalls(client, TIMEOUT_MILLIS, TOTAL_MILLIS);
    }

    @Override
    public CompletableFuture<Set<String>> running(Set<String> groupIds, int brokerId) {
        Optional<BrokerAddress> address = brokers.upstreamOf(brokerId);
        if (address.isEmpty()) {
            return CompletableFuture.completedFuture(Set.of());
        }
        Set<String> running = ConcurrentHashMap.newKeySet();
        return calls.findCoordinators(
                        new Node(brokerId, address.get().host(), address.get().port()), List.copyOf(groupIds))
                .thenCompose(coordinators -> CompletableFuture.allOf(coordinators.stream()
                        .filter(found -> found.errorCode() == Errors.NONE.code())
                        .map(BrokerCalls::nodeOf)
                        .distinct()
                        .map(coordinator -> runningAt(coordinator, groupIds).thenAccept(running::addAll))
                        .toArray(CompletableFuture[]::new)))
                .orTimeout(TOTAL_MILLIS, TimeUnit.MILLISECONDS)
                .handle((done, failure) -> {
                    if (failure != null) {
                        LOG.atDebug().setCause(failure).log("the brokers did not say which groups they coordinate");
                    }
                    return SafeCopies.setOf(running);
                });
    }

    private CompletableFuture<List<String>> runningAt(Node coordinator, Set<String> groupIds) {
        ListGroupsRequestData request = new ListGroupsRequestData()
                .setTypesFilter(List.of(GroupType.CONSUMER.kafkaName(), GroupType.STREAMS.kafkaName()));
        return calls.call(coordinator, new ListGroupsRequest.Builder(request), ListGroupsResponse.class)
                .thenApply(response -> response.data().groups().stream()
                        .filter(group -> !group.groupState().equals(GroupState.EMPTY.kafkaName()))
                        .map(ListedGroup::groupId)
                        .filter(groupIds::contains)
                        .toList());
    }
}
