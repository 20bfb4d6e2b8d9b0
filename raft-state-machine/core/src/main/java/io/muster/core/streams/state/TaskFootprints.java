package io.muster.core.streams.state;

import io.muster.core.collection.Partitions;
import io.muster.core.state.Group;
import io.muster.core.topology.IndexedTopology;
import io.muster.core.value.topology.Topology.Subtopology;
import io.muster.core.value.topology.Topology.TaskId;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the tasks of different members comparable: two are the same work if their footprints overlap. While a group has several
 * topology versions, a task's footprint is its source and changelog partitions. Otherwise it is the task itself, or the partition in a
 * consumer group.
 */
public final class TaskFootprints {
    private final StreamsGroup group;

    public TaskFootprints(Group group) {
        this.group = StreamsGroup.of(group);
    }

    /** @param memberId one that is not in the group stands for a new member, which runs the topology in force */
    public List<TaskId> of(String memberId, String key, int number) {
        if (!group.isVersioned() || !group.topologies().areMany()) {
            return List.of(new TaskId(key, number));
        }
        return topologyOf(memberId)
                .topology()
                .find(key)
                .map(Subtopology::sourcesAndChangelogs)
                .orElse(List.of())
                .stream()
                .map(topic -> new TaskId(topic, number))
                .toList();
    }

    public List<TaskId> of(String memberId, Partitions<String> tasks) {
        List<TaskId> footprint = new ArrayList<>();
        tasks.forEach((key, number) -> footprint.addAll(of(memberId, key, number)));
        return footprint;
    }

    private IndexedTopology topologyOf(String memberId) {
        return group.members()
                .index()
                .profile(memberId)
                .map(group::indexedTopologyOf)
                .orElseGet(() -> group.topologies()
                        .indexOf(group.olderInForce().or(group::topology).orElseThrow()));
    }
}
