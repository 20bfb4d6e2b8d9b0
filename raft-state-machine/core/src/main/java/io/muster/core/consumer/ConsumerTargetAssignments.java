package io.muster.core.consumer;

import io.muster.core.assignor.partition.PartitionAssignor;
import io.muster.core.assignor.partition.PartitionAssignors;
import io.muster.core.collection.PersistentMap;
import io.muster.core.group.LargeTargets;
import io.muster.core.group.LoadPlans;
import io.muster.core.group.NewcomerDelay;
import io.muster.core.group.PoolRules;
import io.muster.core.group.TargetAssignment;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.ConsumerGroupRecord.GroupSet;
import io.muster.core.message.ConsumerGroupRecord.MemberSet;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.MemberProfile;
import io.muster.core.migration.AdoptionPhase;
import io.muster.core.pool.Sides;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.assignment.AssignorChoice;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.steering.HypotheticalChange;
import io.muster.core.value.topic.TopicInfo;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** Computes the target of a group epoch once it is due. */
final class ConsumerTargetAssignments {
    private ConsumerTargetAssignments() {}

    /**
     * Computes and records the target if it is out of date and nothing delays it. Large targets, and those of
     * custom assignors, are computed in the background.
     */
    static void computeIfDue(GroupDraft draft) {
        ConsumerGroup group = ConsumerGroup.of(draft);
        if (group.assignmentEpoch() < group.groupEpoch()
                && !NewcomerDelay.isRunning(draft)
                && !ClassicStartDelay.isRunning(draft.group(), draft.memory())
                && intervalIsOver(draft, group)) {
            ConsumerTargetComputation computation = computation(draft);
            if (!LargeTargets.offloadIfNeeded(
                    draft, computation.assignor(), computation.shares(), () -> divided(draft, computation))) {
                adopt(draft, divided(draft, computation).compute());
            }
        }
    }

    /** The computation, once the pools have their shares of its topics. */
    private static ConsumerTargetComputation divided(GroupDraft draft, ConsumerTargetComputation computation) {
        if (!draft.group().pools().isEmpty()) {
            PoolRules.divide(draft, computation.poolWork());
        }
        return new ConsumerTargetComputation(draft.group(), computation.assignor(), computation.plan());
    }

    static ConsumerTargetComputation computation(GroupDraft draft) {
        PartitionAssignor assignor = assignorOf(draft);
        return new ConsumerTargetComputation(
                draft.group(), assignor, LoadPlans.inForce(draft.group(), draft.context(), assignor));
    }

    private static boolean intervalIsOver(GroupDraft draft, ConsumerGroup group) {
        return draft.clock()
                .hasPassedSince(
                        group.status().assignedAtMillis(), draft.config(GroupConfigs.CONSUMER_ASSIGNMENT_INTERVAL));
    }

    /** Adopts a target from the background. If it no longer fits the group, the next heartbeat requests another. */
    static void take(GroupDraft draft, InternalCommand.TargetComputed command) {
        LargeTargets.take(draft, command).ifPresent(target -> adopt(draft, target));
    }

    private static void adopt(GroupDraft draft, TargetAssignment<?> target) {
        if (target.adopt(draft)) {
            draft.emit(new GroupSet(
                    ConsumerGroup.of(draft).groupEpoch(),
                    target.groupEpoch(),
                    draft.clock().wallMillis()));
        }
    }

    /** Added members subscribe as the group's first member in no pool does, and have no rack. */
    static SortedMap<String, TaskAssignment> targetIf(GroupDraft draft, HypotheticalChange hypothesis) {
        Sides sides = new Sides(draft.group());
        MemberSet model = Collections.max(
                        ConsumerGroup.of(draft).members().all(),
                        Comparator.comparingInt(member -> sides.of(member.id())))
                .profile();
        hypothesis.added().stream()
                .flatMap(List::stream)
                .forEach(id ->
                        draft.emit(model.withDetails(new MemberProfile.Details(id, null, null, model.client(), -1))));
        hypothesis.removed().forEach(id -> draft.emit(new ConsumerGroupRecord.MemberRemoved(id)));
        ConsumerGroupEpoch.raise(draft, HistoryEntry.Reason.MEMBER_CHANGED, "", "");
        NamedPartitions names = NamedPartitions.of(draft.group());
        ConsumerParking parking = new ConsumerParking(draft.group());
        SortedMap<String, TaskAssignment> target = new TreeMap<>();
        PartitionAssignor assignor = assignorOf(draft).name().equals(hypothesis.assignor())
                ? assignorOf(draft)
                : PartitionAssignors.of(draft.context().config()).chosen(hypothesis.assignor());
        LoadPlan plan = hypothesis.plan().orElseGet(() -> LoadPlans.inForce(draft.group(), draft.context(), assignor));
        divided(draft, new ConsumerTargetComputation(draft.group(), assignor, plan))
                .byAssignor()
                .byMember()
                .forEach((id, partitions) -> target.put(
                        id,
                        names.named(parking.split(draft.findMember(id).orElseThrow(), partitions)
                                .target())));
        return target;
    }

    /** The ids of the topics that the member subscribes to and that exist. */
    static SortedSet<UUID> subscribedTopics(Group group, MemberSet profile) {
        return ConsumerGroup.of(group).members().subscribedTopics(profile).stream()
                .map(group.topicBasis()::get)
                .filter(Objects::nonNull)
                .map(TopicInfo::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static PartitionAssignor assignorOf(GroupDraft draft) {
        return assignorOf(draft.group(), draft.context());
    }

    /** The assignor with the most votes. As in Kafka, the last name wins a tie. */
    static PartitionAssignor assignorOf(Group group, DecisionContext context) {
        AssignorChoice<PartitionAssignor> assignors = PartitionAssignors.of(context.config());
        PersistentMap<String, Integer> votes =
                ConsumerGroup.of(group).members().votes().byKey();
        return votes.keys().stream()
                .max(Comparator.comparing((String name) -> votes.find(name).orElse(0))
                        .thenComparing(Comparator.naturalOrder()))
                .map(assignors::chosen)
                .orElseGet(() -> withoutVotes(
                        ConsumerGroup.of(group),
                        AdoptionPhase.of(group, context).isHeld() && !GroupConfigs.balancesLoad(group, context),
                        assignors));
    }

    /** Classic members have chosen their assignor, so the node's default is only for a group that has others. */
    private static PartitionAssignor withoutVotes(
            ConsumerGroup group, boolean keepsRanges, AssignorChoice<PartitionAssignor> assignors) {
        if (keepsRanges
                && group.hasOnlyClassicMembers()
                && group.members().classic().staticRange() > 0) {
            // Static members rely on getting the same partitions, in whatever order they start.
            return PartitionAssignors.BUILT_IN.chosen("range");
        }
        if (group.members().classic().coPartitioned() > 0) {
            return PartitionAssignors.CLASSIC_RANGE;
        }
        return (group.hasOnlyClassicMembers() ? PartitionAssignors.BUILT_IN : assignors).standard();
    }
}
