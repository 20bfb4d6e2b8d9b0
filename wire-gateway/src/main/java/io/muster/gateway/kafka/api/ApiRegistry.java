package io.muster.gateway.kafka.api;

import io.muster.core.collection.SafeCopies;
import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.BrokerGroups;
import io.muster.gateway.kafka.LiveBrokers;
import io.muster.gateway.kafka.PartitionEnds;
import io.muster.gateway.kafka.TopicCreator;
import io.muster.gateway.kafka.UpstreamVersions;
import io.muster.gateway.kafka.VirtualBrokers;
import io.muster.gateway.kafka.api.classic.HeartbeatApi;
import io.muster.gateway.kafka.api.classic.JoinGroupApi;
import io.muster.gateway.kafka.api.classic.LeaveGroupApi;
import io.muster.gateway.kafka.api.classic.SyncGroupApi;
import io.muster.gateway.kafka.api.common.HiddenMembers;
import io.muster.gateway.kafka.api.common.RemovedVersions;
import io.muster.gateway.kafka.api.configs.AlterConfigsApi;
import io.muster.gateway.kafka.api.configs.DescribeConfigsApi;
import io.muster.gateway.kafka.api.configs.GroupConfigOwners;
import io.muster.gateway.kafka.api.configs.IncrementalAlterConfigsApi;
import io.muster.gateway.kafka.api.configs.ListConfigResourcesApi;
import io.muster.gateway.kafka.api.groups.ConsumerGroupDescribeApi;
import io.muster.gateway.kafka.api.groups.DeleteGroupsApi;
import io.muster.gateway.kafka.api.groups.DescribeGroupsApi;
import io.muster.gateway.kafka.api.groups.ListGroupsApi;
import io.muster.gateway.kafka.api.groups.StreamsGroupDescribeApi;
import io.muster.gateway.kafka.api.heartbeat.ConsumerGroupHeartbeatApi;
import io.muster.gateway.kafka.api.heartbeat.MovedCoordinators;
import io.muster.gateway.kafka.api.heartbeat.StreamsFollowUps;
import io.muster.gateway.kafka.api.heartbeat.StreamsGroupHeartbeatApi;
import io.muster.gateway.kafka.api.heartbeat.StreamsGroupTopologyDescriptionUpdateApi;
import io.muster.gateway.kafka.api.offsets.OffsetCommitApi;
import io.muster.gateway.kafka.api.offsets.OffsetDeleteApi;
import io.muster.gateway.kafka.api.offsets.OffsetFetchApi;
import io.muster.gateway.kafka.api.offsets.TransactionRequests;
import io.muster.gateway.kafka.api.offsets.TxnOffsetCommitApi;
import io.muster.gateway.kafka.api.proxy.AddressRewrites;
import io.muster.gateway.kafka.api.proxy.ApiVersionsApi;
import io.muster.gateway.kafka.api.proxy.FindCoordinatorApi;
import io.muster.gateway.kafka.api.proxy.ProduceApi;
import io.muster.gateway.kafka.api.proxy.SaslAuthenticateApi;
import io.muster.gateway.kafka.api.proxy.TopicChanges;
import io.muster.gateway.kafka.permissions.RememberedMembers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.apache.kafka.common.protocol.ApiKeys;

/** All APIs that are not simply passed through, one line each. */
public final class ApiRegistry {
    private static final long REMEMBERED_BYTES = Runtime.getRuntime().maxMemory() / 32;
    private static final Duration REMEMBERED_FOR = Duration.ofMinutes(5);

    private static final Set<ApiKeys> GROUP_REQUESTS = SafeCopies.setOf(EnumSet.of(
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            ApiKeys.CONSUMER_GROUP_DESCRIBE,
            ApiKeys.STREAMS_GROUP_HEARTBEAT,
            ApiKeys.STREAMS_GROUP_DESCRIBE,
            ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
            ApiKeys.LIST_GROUPS,
            ApiKeys.DESCRIBE_GROUPS,
            ApiKeys.DELETE_GROUPS,
            ApiKeys.LEAVE_GROUP,
            ApiKeys.HEARTBEAT,
            ApiKeys.OFFSET_COMMIT,
            ApiKeys.OFFSET_FETCH,
            ApiKeys.OFFSET_DELETE,
            ApiKeys.TXN_OFFSET_COMMIT,
            ApiKeys.FIND_COORDINATOR,
            ApiKeys.API_VERSIONS));

    private ApiRegistry() {}

    /** Requests about groups that become commands of Muster's nodes; none of them needs to be large. JoinGroup and SyncGroup
     * have the same limit only if the group is Muster's. */
    public static Set<ApiKeys> groupRequests() {
        return GROUP_REQUESTS;
    }

    /**
     * What the APIs share.
     *
     * @param controller creates topics as Muster's own principal
     * @param isSilent whether a broker is known to be unresponsive
     */
    public record Parts(
            Coordinator coordinator,
            VirtualBrokers brokers,
            UpstreamVersions versions,
            PartitionEnds endOffsets,
            TopicCreator controller,
            BrokerGroups brokerGroups,
            CoordinatorConfig defaults,
            IntPredicate isSilent) {}

    public static List<Api> all(Parts parts) {
        Coordinator coordinator = parts.coordinator();
        VirtualBrokers brokers = parts.brokers();
        LiveBrokers live = new LiveBrokers(brokers, parts.isSilent());
        RememberedMembers remembered =
                new RememberedMembers(REMEMBERED_BYTES, REMEMBERED_FOR.toNanos(), System::nanoTime);
        GroupConfigOwners configOwners = new GroupConfigOwners(coordinator, parts.brokerGroups());
        List<Api> apis = new ArrayList<>(TransactionRequests.all());
        apis.addAll(List.of(
                new ApiVersionsApi(parts.versions()),
                new SaslAuthenticateApi(),
                AddressRewrites.metadata(live),
                AddressRewrites.describeCluster(brokers),
                AddressRewrites.fetch(live),
                AddressRewrites.listOffsets(),
                AddressRewrites.leaderEpochs(),
                AddressRewrites.shareFetch(brokers),
                AddressRewrites.shareAcknowledge(brokers),
                new ProduceApi(brokers),
                new FindCoordinatorApi(live),
                TopicChanges.creations(coordinator),
                TopicChanges.deletions(coordinator),
                TopicChanges.growth(coordinator),
                new MovedCoordinators(new ConsumerGroupHeartbeatApi(coordinator, remembered), live),
                new ConsumerGroupDescribeApi(coordinator),
                new StreamsGroupHeartbeatApi(
                        coordinator,
                        new StreamsFollowUps(coordinator, parts.endOffsets(), parts.controller()),
                        remembered),
                new StreamsGroupDescribeApi(coordinator),
                new StreamsGroupTopologyDescriptionUpdateApi(coordinator),
                new ListGroupsApi(coordinator, brokers),
                new DescribeGroupsApi(
                        coordinator, new HiddenMembers(parts.defaults().clusterName())),
                new DeleteGroupsApi(coordinator),
                new LeaveGroupApi(coordinator),
                new JoinGroupApi(coordinator),
                new SyncGroupApi(coordinator),
                new HeartbeatApi(coordinator),
                new RemovedVersions(new OffsetCommitApi(coordinator), parts.versions()),
                new RemovedVersions(new OffsetFetchApi(coordinator), parts.versions()),
                new OffsetDeleteApi(coordinator),
                new TxnOffsetCommitApi(coordinator),
                new AlterConfigsApi(configOwners),
                new IncrementalAlterConfigsApi(configOwners),
                new RemovedVersions(new DescribeConfigsApi(parts.defaults(), configOwners), parts.versions()),
                new ListConfigResourcesApi(coordinator)));
        return apis;
    }
}
