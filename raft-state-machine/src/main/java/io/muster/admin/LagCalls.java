package io.muster.admin;

import io.grpc.Status;
import io.muster.core.collection.Partitions;
import io.muster.rpc.proto.AdminWire.DescribeTopologyRequest;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.GroupTopology;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.rpc.proto.AdminWire.TopologyVersion;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.session.BrokerOffsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Joins a group's assignment with the brokers' offsets. The node that was called asks the brokers, so no shard waits for them.
 *
 * @param offsets empty if this node knows no brokers
 */
record LagCalls(Optional<BrokerOffsets> offsets) {
    /**
     * Fails with NO_UPSTREAM if this node knows no brokers, and with UPSTREAM_FAILED if they do not give the committed offsets.
     *
     * @param topologies called only during a roll, when a task id may mean other topics to a stale member
     */
    CompletableFuture<GroupLagResponse> of(
            GroupDetails group, Function<DescribeTopologyRequest, CompletableFuture<GroupTopology>> topologies) {
        int current = group.getTopologyEpoch();
        if (!group.hasTopologyEpoch()
                || group.getMembersList().stream().allMatch(member -> member.getTopologyEpoch() == current)) {
            return of(group, List.of());
        }
        // Naming two versions spares the leader the comparisons, and its request for the topics' configs.
        return topologies
                .apply(DescribeTopologyRequest.newBuilder()
                        .setGroupId(group.getGroupId())
                        .setFromVersion(current)
                        .setToVersion(current)
                        .build())
                .thenCompose(topology -> of(group, topology.getVersionsList()));
    }

    private CompletableFuture<GroupLagResponse> of(GroupDetails group, List<TopologyVersion> versions) {
        if (offsets.isEmpty()) {
            return CompletableFuture.failedFuture(failure(
                    "NO_UPSTREAM",
                    "this node knows no brokers; set its upstream.bootstrapServers, or ask another node"));
        }
        Map<String, Map<Integer, GroupDetails.Member>> owners = owners(group, versions);
        Map<String, Set<Integer>> assigned = new HashMap<>();
        owners.forEach((topic, byNumber) -> assigned.put(topic, byNumber.keySet()));
        return offsets.get()
                .read(group.getGroupId(), Partitions.copyOf(assigned))
                .handle((reading, failure) -> {
                    if (failure != null) {
                        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                        throw failure(
                                "UPSTREAM_FAILED",
                                "the committed offsets cannot be read: "
                                        + (cause == null ? failure : cause).getMessage());
                    }
                    return response(reading, owners);
                });
    }

    private static RuntimeException failure(String reason, String message) {
        return ErrorDetails.error(Status.FAILED_PRECONDITION.withDescription(message), reason);
    }

    private static GroupLagResponse response(
            BrokerOffsets.Reading reading, Map<String, Map<Integer, GroupDetails.Member>> owners) {
        GroupLagResponse.Builder response =
                GroupLagResponse.newBuilder().setTrouble(reading.warning().orElse(""));
        for (BrokerOffsets.Position position : reading.partitions()) {
            GroupDetails.Member owner = owners.getOrDefault(position.topic(), Map.of())
                    .getOrDefault(position.partition(), GroupDetails.Member.getDefaultInstance());
            PartitionLag lag = lag(position, owner);
            response.addPartitions(lag).setTotalLag(response.getTotalLag() + lag.getLag());
        }
        return response.build();
    }

    private static PartitionLag lag(BrokerOffsets.Position position, GroupDetails.Member owner) {
        PartitionLag.Builder lag = PartitionLag.newBuilder()
                .setTopic(position.topic())
                .setPartition(position.partition())
                .setMemberId(owner.getMemberId())
                .setClientId(owner.getClientId());
        position.committed().ifPresent(lag::setCommittedOffset);
        position.end().ifPresent(lag::setEndOffset);
        if (lag.hasCommittedOffset() && lag.hasEndOffset()) {
            lag.setLag(Math.max(0, lag.getEndOffset() - lag.getCommittedOffset()));
        }
        return lag.build();
    }

    /** A partition that is only in a target assignment gets the default member, whose ids are empty. */
    private static Map<String, Map<Integer, GroupDetails.Member>> owners(
            GroupDetails group, List<TopologyVersion> versions) {
        Map<String, List<String>> current = group.getSubtopologiesList().stream()
                .collect(Collectors.toMap(
                        GroupDetails.Subtopology::getSubtopologyId, GroupDetails.Subtopology::getSourceTopicsList));
        Map<Integer, Map<String, List<String>>> stale = versions.stream()
                .filter(version -> version.getVersion() != group.getTopologyEpoch())
                .collect(Collectors.toMap(TopologyVersion::getVersion, LagCalls::sources));
        Function<GroupDetails.Member, Map<String, List<String>>> sources =
                member -> stale.getOrDefault(member.getTopologyEpoch(), current);
        Map<String, Map<Integer, GroupDetails.Member>> owners = new HashMap<>();
        group.getMembersList()
                .forEach(member -> addOwner(
                        owners, member.getTarget(), sources.apply(member), GroupDetails.Member.getDefaultInstance()));
        group.getMembersList().forEach(member -> addOwner(owners, member.getCurrent(), sources.apply(member), member));
        return owners;
    }

    private static Map<String, List<String>> sources(TopologyVersion version) {
        return version.getSubtopologiesList().stream()
                .collect(Collectors.toMap(
                        TopologyVersion.Subtopology::getSubtopologyId,
                        each -> Stream.concat(
                                        each.getSourceTopicsList().stream(),
                                        each.getRepartitionSourceTopicsList().stream())
                                .toList()));
    }

    private static void addOwner(
            Map<String, Map<Integer, GroupDetails.Member>> owners,
            GroupDetails.Assignment assignment,
            Map<String, List<String>> sources,
            GroupDetails.Member owner) {
        for (GroupDetails.Partitions some : assignment.getPartitionsList()) {
            addOwner(owners, some.getTopic(), some.getPartitionsList(), owner);
        }
        for (GroupDetails.Tasks tasks : assignment.getActiveList()) {
            sources.getOrDefault(tasks.getSubtopologyId(), List.of())
                    .forEach(topic -> addOwner(owners, topic, tasks.getPartitionsList(), owner));
        }
    }

    private static void addOwner(
            Map<String, Map<Integer, GroupDetails.Member>> owners,
            String topic,
            List<Integer> numbers,
            GroupDetails.Member owner) {
        numbers.forEach(number ->
                owners.computeIfAbsent(topic, unused -> new HashMap<>()).put(number, owner));
    }
}
