package io.muster.core.streams.state;

import io.muster.core.collection.PersistentMap;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.StreamsGroupRecord.FormerProcessForgotten;
import io.muster.core.message.StreamsGroupRecord.FormerProcessSet;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.HeapBytes;
import io.muster.core.value.assignment.FormerTasks;
import io.muster.core.value.assignment.TaskAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The tasks that processes held when they left a stateful group. A process keeps its id in its state directory, so this tells where
 * state is when clients report no task offsets. Past the limits, the process that left first is forgotten.
 *
 * @param byAge the same records, the oldest last
 * @param taskCount what counts towards {@link ClientLimit#FORMER_TASKS}
 */
public record FormerProcesses(
        PersistentMap<String, FormerProcessSet> byId,
        PersistentMap<Age, FormerProcessSet> byAge,
        long taskCount,
        long heapBytes) {
    static final FormerProcesses NONE = new FormerProcesses(PersistentMap.empty(), PersistentMap.empty(), 0, 0);

    /** Orders processes from the last to leave to the first. */
    record Age(int leftAtEpoch, String processId) implements Comparable<Age> {
        private static final Age HIGHEST = new Age(Integer.MIN_VALUE, "");

        static Age of(FormerProcessSet set) {
            return new Age(set.members().getLast().leftAtEpoch(), set.processId());
        }

        @Override
        public int compareTo(Age other) {
            int order = Integer.compare(other.leftAtEpoch, leftAtEpoch);
            return order == 0 ? processId.compareTo(other.processId) : order;
        }
    }

    public List<FormerTasks> tasksOf(String processId) {
        return byId.find(processId).map(FormerProcessSet::members).orElse(List.of());
    }

    FormerProcesses with(FormerProcessSet set) {
        FormerProcesses others = without(set.processId());
        return new FormerProcesses(
                others.byId.with(set.processId(), set),
                others.byAge.with(Age.of(set), set),
                others.taskCount + sizeOf(set),
                others.heapBytes + HeapBytes.of(set));
    }

    FormerProcesses without(String processId) {
        return byId.find(processId)
                .map(set -> new FormerProcesses(
                        byId.without(processId),
                        byAge.without(Age.of(set)),
                        taskCount - sizeOf(set),
                        heapBytes - HeapBytes.of(set)))
                .orElse(this);
    }

    private static long sizeOf(FormerProcessSet set) {
        return set.members().stream().mapToLong(member -> member.tasks().size()).sum();
    }

    /** The members of a process leave one by one, so their tasks add up until one joins again. */
    public static void onRemoval(GroupDraft draft, GroupMember removed) {
        StreamsGroup group = StreamsGroup.of(draft);
        StreamsMember member = group.members().get(removed.id());
        TaskAssignment held = member.held();
        if (held.isEmpty()
                || group.indexedTopologyOf(member.profile()).stateful().isEmpty()) {
            return;
        }
        String processId = member.profile().processId();
        List<FormerTasks> members = new ArrayList<>();
        of(draft).byId.find(processId).filter(set -> !set.returned()).ifPresent(set -> members.addAll(set.members()));
        if (members.size() >= ClientLimit.FORMER_MEMBERS.max()) {
            return;
        }
        int version = group.isVersioned() ? member.profile().topologyEpoch() : 0;
        members.add(new FormerTasks(held, group.groupEpoch(), version));
        draft.emit(new FormerProcessSet(processId, members, false));
        for (Optional<Age> age = of(draft).excess();
                age.isPresent();
                age = of(draft).excess()) {
            draft.emit(new FormerProcessForgotten(age.get().processId()));
        }
    }

    /** A static member that returns with another version has no removal, yet its process has state of the earlier version. */
    public static void onTopologyChange(GroupDraft draft, StreamsMember predecessor) {
        if (StreamsGroup.of(draft).isVersioned()) {
            onRemoval(draft, predecessor);
            onJoin(draft, predecessor.profile().processId());
        }
    }

    /** The tasks stay on record, as the process's other members may join later. */
    public static void onJoin(GroupDraft draft, String processId) {
        of(draft)
                .byId
                .find(processId)
                .filter(set -> !set.returned())
                .ifPresent(set -> draft.emit(new FormerProcessSet(processId, set.members(), true)));
    }

    /** The oldest process, if a limit is exceeded. */
    private Optional<Age> excess() {
        boolean fits = byId.size() <= ClientLimit.FORMER_PROCESSES.max() && taskCount <= ClientLimit.FORMER_TASKS.max();
        return fits ? Optional.empty() : byAge.floorKey(Age.HIGHEST);
    }

    private static FormerProcesses of(GroupDraft draft) {
        return StreamsGroup.of(draft).formerProcesses();
    }
}
