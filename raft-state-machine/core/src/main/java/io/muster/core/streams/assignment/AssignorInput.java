package io.muster.core.streams.assignment;

import io.muster.core.assignor.task.TaskAssignor;
import io.muster.core.assignor.task.WeightedTaskAssignor;
import io.muster.core.collection.Partitions;
import io.muster.core.collection.PersistentMap;
import io.muster.core.group.Eligibility;
import io.muster.core.pool.Units;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.streams.state.StreamsParking;
import io.muster.core.topology.ConfiguredTopology;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All that the assignor's input is built from. Cheap to take and immutable, so the building can be left to another thread.
 *
 * @param whole has the pools and drains
 * @param group with whole targets: the assignor knows nothing of pauses
 * @param topologies the ready topologies that tasks are assigned from; not empty
 * @param plan empty unless the group is assigned by load
 * @param givenUp by member id, the tasks whose warm-ups for a move by load showed no progress
 */
record AssignorInput(
        Group whole,
        StreamsGroup group,
        List<ConfiguredTopology> topologies,
        LocalStates states,
        TaskAssignor.Replicas copies,
        LoadPlan plan,
        PersistentMap<String, Partitions<String>> givenUp) {
    /** @param movesLeft the moves by load that wait for a warm-up */
    record Assigned(SortedMap<String, TaskAssignment> byMember, List<LoadMove> movesLeft) {}

    /** Empty if no tasks can be assigned. */
    static Optional<AssignorInput> of(GroupDraft draft, ConfiguredTopology inForce, LoadPlan plan) {
        StreamsGroup group = StreamsParking.withWholeTargets(draft.group());
        List<ConfiguredTopology> topologies = readyTopologies(draft, inForce);
        if (topologies.isEmpty()) {
            return Optional.empty();
        }
        TaskAssignor.Replicas copies = new TaskAssignor.Replicas(
                group.status().numStandbyReplicas(),
                draft.config(GroupConfigs.STREAMS_NUM_WARMUP_REPLICAS),
                GroupConfigs.rackAwareTags(draft.group()));
        return Optional.of(new AssignorInput(
                draft.group(),
                group,
                topologies,
                LocalStates.of(draft),
                copies,
                plan,
                draft.memory().streams().progress().givenUp()));
    }

    /** Every version that has members gets work. Of the clients' own topology epochs, only the one in force does (KIP-1071). */
    static List<ConfiguredTopology> readyTopologies(GroupDraft draft, ConfiguredTopology inForce) {
        StreamsGroup group = StreamsGroup.of(draft);
        Stream<ConfiguredTopology> candidates = group.isVersioned()
                ? group.runningTopologies().stream().map(topology -> group.configured(draft, topology))
                : Stream.of(inForce);
        return candidates.filter(ConfiguredTopology::isReady).toList();
    }

    /** A member that is left out gets no tasks. */
    Assigned assign(TaskAssignor assignor) {
        if (plan.isEmpty() || !hasOneTopology()) {
            return new Assigned(assignWith(assignor), List.of());
        }
        List<LoadMove> movesLeft = new ArrayList<>();
        TaskAssignor byLoad = new WeightedTaskAssignor(
                plan, id -> StreamsLayout.stableId(group.members().get(id)), givenUp, movesLeft::add);
        return new Assigned(assignWith(byLoad), movesLeft);
    }

    /** Whether all members run the topology that tasks are assigned from. */
    boolean hasOneTopology() {
        return group.topologyEpochs().size() == 1
                && group.topologyEpochs().contains(topologies.get(0).topology().epoch());
    }

    private SortedMap<String, TaskAssignment> assignWith(TaskAssignor assignor) {
        ConstrainedTasks constrained = new ConstrainedTasks(assignor, new Eligibility(whole));
        if (!group.runsSeveralVersions()) {
            Map<String, List<String>> sources = new HashMap<>();
            topologies.get(0).topology().subtopologies().forEach(each -> sources.put(each.id(), each.allSources()));
            return constrained.assign(
                    tasks(), id -> new Units(sources.getOrDefault(id, List.of()), 0, Integer.MAX_VALUE));
        }
        return new MixedVersionTarget(this, constrained.eligibility().minor()).assign(constrained::assign);
    }

    /** The input of a group that does not run several versions. */
    TaskAssignor.Tasks tasks() {
        ConfiguredTopology configured = topologies.get(0);
        TreeMap<String, TaskAssignor.Member> members = new TreeMap<>();
        group.members().all().forEach(member -> members.put(member.id(), assignable(member)));
        List<TaskAssignor.Subtopology> subtopologies = configured.topology().subtopologies().stream()
                .map(subtopology -> new TaskAssignor.Subtopology(
                        subtopology.id(),
                        configured.taskCounts().getOrDefault(subtopology.id(), 0),
                        subtopology.isStateful()))
                .toList();
        return new TaskAssignor.Tasks(members, subtopologies, copies);
    }

    /** Members of an older topology keep what they have and get nothing new; those of a newer one can run nothing yet. */
    private TaskAssignor.Member assignable(StreamsMember member) {
        int epoch = member.profile().topologyEpoch();
        int epochInForce = topologies.get(0).topology().epoch();
        TaskAssignment previous = epoch > epochInForce ? TaskAssignment.EMPTY : member.target();
        return new TaskAssignor.Member(
                member.profile().processId(),
                previous,
                member.profile().clientTags(),
                epoch == epochInForce,
                states.of(member),
                details(member, member.offsets().endOffsets()));
    }

    static TaskAssignor.MemberDetails details(StreamsMember member, List<TaskOffset> endOffsets) {
        return new TaskAssignor.MemberDetails(
                member.profile().instanceId(), member.profile().rackId(), endOffsets);
    }
}
