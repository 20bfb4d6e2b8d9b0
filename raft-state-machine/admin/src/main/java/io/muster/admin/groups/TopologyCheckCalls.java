package io.muster.admin.groups;

import static io.muster.admin.call.CallThreads.await;

import io.grpc.Status;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.MethodTable;
import io.muster.admin.call.NodeEnvironment;
import io.muster.admin.call.UpstreamErrors;
import io.muster.admin.call.WorkLimit;
import io.muster.admin.check.DescriptionParser;
import io.muster.admin.check.GroupDeployCheck;
import io.muster.admin.check.ProcessorGraph;
import io.muster.core.GroupSnapshot;
import io.muster.core.message.OperatorCommand;
import io.muster.core.value.topic.TopicInfo;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.versions.TopologyOverview;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.ApproveDescribedTopologyResponse;
import io.muster.rpc.proto.AdminWire.DescribedTopologyRequest;
import io.muster.rpc.proto.AdminWire.TopologyCheck;
import io.muster.session.BrokerOffsets;
import io.muster.session.BrokerTopicSettings;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Answers the admin calls that take the description of a topology version that is not deployed yet. */
public record TopologyCheckCalls(LocalGroups groups, NodeEnvironment environment, WorkLimit limit) {
    public void addTo(MethodTable methods) {
        methods.addForGroup(AdminServiceGrpc.getCheckTopologyMethod(), this::check)
                .addForGroup(AdminServiceGrpc.getApproveDescribedTopologyMethod(), this::approve);
    }

    private TopologyCheck check(DescribedTopologyRequest request) {
        return prepare(request)
                .map(check -> askBrokers(request.getGroupId(), check))
                .orElseGet(() -> TopologyCheck.newBuilder()
                        .setVerdict(TopologyCheck.Verdict.VERDICT_COMPATIBLE)
                        .addGaps("The group has no topology, so the next one is not checked.")
                        .build());
    }

    private ApproveDescribedTopologyResponse approve(DescribedTopologyRequest request) {
        GroupDeployCheck check = prepare(request)
                .orElseThrow(() -> AdminErrors.invalid(
                        "group_id", "The group has no topology, so the next one needs no approval."));
        groups.submit(new OperatorCommand.ApproveDescribedTopology(request.getGroupId(), check.topology()));
        ApproveDescribedTopologyResponse.Builder response = ApproveDescribedTopologyResponse.newBuilder();
        prepare(request).flatMap(GroupDeployCheck::version).ifPresent(response::setVersion);
        return response.build();
    }

    /** Empty if the group has no topology. */
    private Optional<GroupDeployCheck> prepare(DescribedTopologyRequest request) {
        GroupSnapshot snapshot = groups.snapshot(request.getGroupId()).snapshot();
        return limit.run(() -> prepare(snapshot, request.getDescription()));
    }

    private static Optional<GroupDeployCheck> prepare(GroupSnapshot snapshot, String description) {
        TopologyOverview overview = TopologyCalls.requireOverview(snapshot);
        try {
            ProcessorGraph deploy = DescriptionParser.parse(description);
            return overview.current().isEmpty()
                    ? Optional.empty()
                    : Optional.of(new GroupDeployCheck(snapshot, overview, deploy));
        } catch (IllegalArgumentException e) {
            throw AdminErrors.invalid("description", String.valueOf(e.getMessage()));
        }
    }

    private TopologyCheck askBrokers(String groupId, GroupDeployCheck check) {
        BrokerOffsets offsets = environment.offsets().orElseThrow(TopologyCheckCalls::noBrokers);
        TopicFacts counts = countPartitions(check.topics());
        BrokerOffsets.Reading reading = orUnavailable(offsets.read(groupId, limit.run(() -> check.partitions(counts))));
        return limit.run(() -> check.result(counts, reading));
    }

    private TopicFacts countPartitions(Set<String> topics) {
        BrokerTopicSettings brokers = environment.topicSettings().orElseThrow(TopologyCheckCalls::noBrokers);
        Map<String, Set<String>> noConfigs = topics.stream()
                .filter(TopicInfo::isLegalName)
                .collect(Collectors.toMap(topic -> topic, topic -> Set.of()));
        Map<String, BrokerTopicSettings.Settings> found = orUnavailable(brokers.read(noConfigs));
        return TopicFacts.NONE.withPartitions(topics.stream()
                .collect(Collectors.toMap(topic -> topic, topic -> partitionCount(topic, found.get(topic)))));
    }

    /** A topic that cannot be described must not pass for one that has no state. */
    private static int partitionCount(String topic, BrokerTopicSettings.@Nullable Settings settings) {
        if (settings != null && settings.partitions() == 0) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("Topic " + topic + " cannot be described: " + settings.error())
                    .asRuntimeException();
        }
        return settings == null ? 0 : settings.partitions();
    }

    private static <T> T orUnavailable(CompletableFuture<T> answer) {
        try {
            return await(answer);
        } catch (RuntimeException e) {
            throw Status.UNAVAILABLE
                    .withDescription("The version cannot be checked: " + UpstreamErrors.messageOf(e))
                    .asRuntimeException();
        }
    }

    private static RuntimeException noBrokers() {
        return Status.FAILED_PRECONDITION
                .withDescription("The node that leads the group knows no brokers. Give it upstream.bootstrapServers.")
                .asRuntimeException();
    }
}
