package io.muster.core.streams;

import io.muster.core.assignor.task.TaskAssignor;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.topology.ConfiguredTopology;
import io.muster.core.value.TaskAssignment;
import java.util.List;
import java.util.TreeMap;

/** All that the assignor's input is built from. Cheap to take and immutable, so the building can be left to another thread. */
record AssignorInput(
        StreamsGroup group, ConfiguredTopology configured, LocalStates states, TaskAssignor.Replicas copies) {
    static AssignorInput of(GroupDraft draft, ConfiguredTopology configured) {
        StreamsGroup group = StreamsGroup.of(draft);
        TaskAssignor.Replicas copies = new TaskAssignor.Replicas(
                group.status().numStandbyReplicas(),
                draft.config(GroupConfigs.STREAMS_NUM_WARMUP_REPLICAS),
                GroupConfigs.rackAwareTags(draft.group()));
        return new AssignorInput(group, configured, LocalStates.of(draft), copies);
    }

    TaskAssignor.Tasks tasks() {
        TreeMap<String, TaskAssignor.Member> members = new TreeMap<>();
        group.members().all().forEach(member -> members.put(member.id(), assignable(member)));
        List<TaskAssignor.Subtopology> subtopologies = configured.topology().subtopologies().stream()
                .map(subtopology -> new TaskAssignor.Subtopology(
                        subtopology.id(),
                        configured.taskCounts().getOrDefault(subtopology.id(), 0),
                        !subtopology.stateChangelogTopics().isEmpty()))
                .toList();
        return new TaskAssignor.Tasks(members, subtopologies, copies);
    }

    /** Members of an older topology keep what they have and get nothing new; those of a newer one can run nothing yet. */
    private TaskAssignor.Member assignable(StreamsMember member) {
        int epoch = member.profile().topologyEpoch();
        int epochInForce = configured.topology().epoch();
        TaskAssignment previous = epoch > epochInForce ? TaskAssignment.EMPTY : member.target();
        return new TaskAssignor.Member(
                member.profile().processId(),
                previous,
                member.profile().clientTags(),
                epoch == epochInForce,
                states.of(member));
    }
}
