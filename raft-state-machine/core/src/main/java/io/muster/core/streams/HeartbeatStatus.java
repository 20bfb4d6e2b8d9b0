package io.muster.core.streams;

import io.muster.core.group.NewcomerDelay;
import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.message.Response.StreamsStatus.Code;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.LargeTarget;
import io.muster.core.streams.assignment.StreamsTargetAssignments;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.streams.topology.InternalTopics;
import io.muster.core.streams.topology.TopologyReadiness;
import io.muster.core.topology.ConfiguredTopology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Builds the status list of a heartbeat response. */
final class HeartbeatStatus {
    private static final CachedDerivation<String, List<String>> TAGS =
            new CachedDerivation<>((draft, groupId) -> GroupConfigs.rackAwareTags(draft.group()));

    private HeartbeatStatus() {}

    static List<StreamsStatus> of(
            GroupDraft draft, StreamsHeartbeat heartbeat, StreamsMember member, TopologyReadiness readiness) {
        ConfiguredTopology configured = readiness.reportedTo(draft, member);
        List<StreamsStatus> status = new ArrayList<>();
        addStaleTopology(status, StreamsGroup.of(draft), member);
        configured.problem().ifPresent(problem -> status.add(withFailures(draft, configured, problem)));
        addShutdown(status, StreamsGroup.of(draft), member);
        addDelay(status, draft);
        if (heartbeat.apiVersion() >= 1) {
            addMissingTags(status, draft, member);
        }
        status.sort(Comparator.comparing(StreamsStatus::code));
        return status;
    }

    private static void addStaleTopology(List<StreamsStatus> status, StreamsGroup group, StreamsMember member) {
        int mine = member.profile().topologyEpoch();
        group.topology()
                .filter(topology -> mine != topology.epoch())
                .ifPresent(topology -> status.add(new StreamsStatus(
                        Code.STALE_TOPOLOGY,
                        group.isVersioned()
                                ? "The member runs topology version " + mine + ", and the current version is "
                                        + topology.epoch() + "."
                                : "The member's topology epoch " + mine + " is behind the group's topology epoch "
                                        + topology.epoch() + ".")));
    }

    private static StreamsStatus withFailures(GroupDraft draft, ConfiguredTopology configured, StreamsStatus problem) {
        return new StreamsStatus(
                problem.code(), problem.detail() + InternalTopics.failures(draft.memory(), configured));
    }

    private static void addShutdown(List<StreamsStatus> status, StreamsGroup group, StreamsMember member) {
        if (ApplicationShutdown.isOrdered(group, member.id())) {
            status.add(new StreamsStatus(
                    Code.SHUTDOWN_APPLICATION,
                    "Streams group member " + group.status().shutdownMemberId()
                            + " encountered a fatal error and requested a shutdown for the entire application."));
        }
    }

    /** A delay for newcomers has no status: Kafka has no such delay, and every thread would log a warning for each response. */
    private static void addDelay(List<StreamsStatus> status, GroupDraft draft) {
        if (InitialDelay.isRunning(draft)) {
            status.add(new StreamsStatus(
                    Code.ASSIGNMENT_DELAYED, "Assignment delayed due to the configured initial rebalance delay."));
        } else if (StreamsTargetAssignments.isBehind(draft) && !NewcomerDelay.isRunning(draft)) {
            LargeTarget target = draft.memory().largeTarget();
            String cause = target.retry().isPresent()
                    ? "a failure of assignor " + target.assignor()
                    : "the configured assignment interval";
            status.add(new StreamsStatus(Code.ASSIGNMENT_DELAYED, "Assignment delayed due to " + cause + "."));
        }
    }

    private static void addMissingTags(List<StreamsStatus> status, GroupDraft draft, StreamsMember member) {
        List<String> required = TAGS.of(draft, draft.group().id());
        if (required.isEmpty()) {
            return;
        }
        List<String> missing = required.stream()
                .filter(tag -> !member.profile().clientTags().containsKey(tag))
                .toList();
        if (!missing.isEmpty()) {
            status.add(new StreamsStatus(
                    Code.MISSING_CLIENT_TAGS,
                    "Missing required client tags for rack-aware standby assignment: " + missing
                            + ". Configure them via 'client.tag.<tagKey>' in your Streams config."));
        }
    }
}
