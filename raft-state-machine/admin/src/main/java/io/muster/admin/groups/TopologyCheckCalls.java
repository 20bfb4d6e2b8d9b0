package io.muster.admin.groups;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.grpc.Context;
import io.grpc.Status;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.MethodTable;
import io.muster.admin.call.NodeEnvironment;
import io.muster.admin.call.UpstreamErrors;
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
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Answers the admin calls that take the description of a topology version that is not deployed yet. */
public record TopologyCheckCalls(LocalGroups groups, NodeEnvironment environment, Executor thread) {
    public void addTo(MethodTable methods) {
        methods.addForGroup(AdminServiceGrpc.getCheckTopologyMethod(), this::check)
                .addForGroup(AdminServiceGrpc.getApproveDescribedTopologyMethod(), this::approve);
    }

    private CompletableFuture<TopologyCheck> check(DescribedTopologyRequest request) {
        return prepare(request)
                .thenCompose(prepared -> prepared.map(check -> askBrokers(request.getGroupId(), check))
                        .orElseGet(() -> completedFuture(TopologyCheck.newBuilder()
                                .setVerdict(TopologyCheck.Verdict.VERDICT_COMPATIBLE)
                                .addGaps("The group has no topology, so the next one is not checked.")
                                .build())));
    }

    private CompletableFuture<ApproveDescribedTopologyResponse> approve(DescribedTopologyRequest request) {
        return prepare(request)
                .thenApply(check -> check.orElseThrow(() -> AdminErrors.invalid(
                        "group_id", "The group has no topology, so the next one needs no approval.")))
                .thenCompose(check -> groups.submit(
                        new OperatorCommand.ApproveDescribedTopology(request.getGroupId(), check.topology())))
                .thenCompose(done -> prepare(request))
                .thenApply(check -> {
                    ApproveDescribedTopologyResponse.Builder response = ApproveDescribedTopologyResponse.newBuilder();
                    check.flatMap(GroupDeployCheck::version).ifPresent(response::setVersion);
                    return response.build();
                });
    }

    /** Empty if the group has no topology. */
    private CompletableFuture<Optional<GroupDeployCheck>> prepare(DescribedTopologyRequest request) {
        return groups.snapshot(request.getGroupId())
                .thenApplyAsync(
                        leader -> prepare(leader.snapshot(), request.getDescription()),
                        Context.current().fixedContextExecutor(thread));
    }

    private static Optional<GroupDeployCheck> prepare(GroupSnapshot snapshot, String description) {
        CallDeadlines.requireNotCancelled();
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

    private CompletableFuture<TopologyCheck> askBrokers(String groupId, GroupDeployCheck check) {
        BrokerOffsets offsets = environment.offsets().orElseThrow(TopologyCheckCalls::noBrokers);
        return countPartitions(check.topics())
                .thenComposeAsync(
                        counts -> orUnavailable(offsets.read(groupId, check.partitions(counts)))
                                .thenApplyAsync(reading -> check.result(counts, reading), thread),
                        thread);
    }

    private CompletableFuture<TopicFacts> countPartitions(Set<String> topics) {
        Map<String, Set<String>> noConfigs = topics.stream()
                .filter(TopicInfo::isLegalName)
                .collect(Collectors.toMap(topic -> topic, topic -> Set.of()));
        return orUnavailable(environment
                        .topicSettings()
                        .orElseThrow(TopologyCheckCalls::noBrokers)
                        .read(noConfigs))
                .thenApply(found -> TopicFacts.NONE.withPartitions(topics.stream()
                        .collect(Collectors.toMap(topic -> topic, topic -> partitionCount(topic, found.get(topic))))));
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

    private static <T> CompletableFuture<T> orUnavailable(CompletableFuture<T> answer) {
        return answer.exceptionally(failure -> {
            throw Status.UNAVAILABLE
                    .withDescription("The version cannot be checked: " + UpstreamErrors.messageOf(failure))
                    .asRuntimeException();
        });
    }

    private static RuntimeException noBrokers() {
        return Status.FAILED_PRECONDITION
                .withDescription("The node that leads the group knows no brokers. Give it upstream.bootstrapServers.")
                .asRuntimeException();
    }
}
