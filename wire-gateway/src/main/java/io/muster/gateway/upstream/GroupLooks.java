package io.muster.gateway.upstream;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.requests.DescribeGroupsRequest;
import org.apache.kafka.common.requests.DescribeGroupsResponse;

/** Reads groups at one broker, many per request, on connections that no other operation uses. Confined to the network's thread. */
final class GroupLooks {
    private static final int DESCRIPTIONS_PER_REQUEST = 500;

    private final ConnectionPool connections;
    private final BatchedQuery<DescribedGroup> descriptions;

    GroupLooks(BrokerNetwork network, Node broker) {
        this.connections = new ConnectionPool(network, broker, 1);
        this.descriptions = new BatchedQuery<>(network, DESCRIPTIONS_PER_REQUEST, this::describeAll);
    }

    CompletableFuture<DescribedGroup> describe(String groupId) {
        return descriptions.ask(groupId);
    }

    private CompletableFuture<Map<String, DescribedGroup>> describeAll(List<String> groupIds) {
        DescribeGroupsRequestData data = new DescribeGroupsRequestData().setGroups(groupIds);
        return connections
                .call(new DescribeGroupsRequest.Builder(data), ConnectionPool.TIMEOUT_MILLIS)
                .thenApply(response -> ((DescribeGroupsResponse) response)
                        .data().groups().stream().collect(Collectors.toMap(DescribedGroup::groupId, group -> group)));
    }
}
