package io.muster.gateway.kafka.api.groups;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.ApiDispatcher;
import io.muster.gateway.kafka.api.common.HiddenMembers;
import io.muster.gateway.upstream.VirtualBrokers;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs that administer groups. */
public final class GroupApis {
    private GroupApis() {}

    public static void register(
            ApiDispatcher apis, Coordinator coordinator, VirtualBrokers brokers, String clusterName) {
        apis.register(ApiKeys.LIST_GROUPS, new ListGroupsApi(coordinator, brokers));
        apis.register(ApiKeys.DESCRIBE_GROUPS, new DescribeGroupsApi(coordinator, new HiddenMembers(clusterName)));
        apis.register(ApiKeys.CONSUMER_GROUP_DESCRIBE, new ConsumerGroupDescribeApi(coordinator));
        apis.register(ApiKeys.STREAMS_GROUP_DESCRIBE, new StreamsGroupDescribeApi(coordinator));
        apis.register(ApiKeys.DELETE_GROUPS, new DeleteGroupsApi(coordinator));
        ShareGroupApi shareGroups = new ShareGroupApi(coordinator);
        apis.register(ApiKeys.SHARE_GROUP_HEARTBEAT, shareGroups);
        apis.register(ApiKeys.SHARE_GROUP_DESCRIBE, shareGroups);
        apis.register(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, shareGroups);
        apis.register(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, shareGroups);
    }

    /** On the direct listener, only the ports of the coordinator brokers can list Muster's groups. */
    public static void registerDirect(ApiDispatcher apis, Coordinator coordinator, VirtualBrokers coordinatorBrokers) {
        apis.register(ApiKeys.LIST_GROUPS, new ListGroupsApi(coordinator, coordinatorBrokers));
    }
}
