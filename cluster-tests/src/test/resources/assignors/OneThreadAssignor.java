package com.example;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.coordinator.group.api.streams.assignor.GroupAssignment;
import org.apache.kafka.coordinator.group.api.streams.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.streams.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.streams.assignor.TaskAssignor;
import org.apache.kafka.coordinator.group.api.streams.assignor.TopologyDescriber;

/** Gives all tasks to one stream thread. */
public class OneThreadAssignor implements TaskAssignor {
    @Override
    public String name() {
        return "one_thread";
    }

    @Override
    public GroupAssignment assign(GroupSpec group, TopologyDescriber topology) {
        Map<String, Set<Integer>> all = new HashMap<>();
        for (String id : topology.subtopologies()) {
            all.put(id, IntStream.range(0, topology.maxNumInputPartitions(id)).boxed().collect(Collectors.toSet()));
        }
        return new GroupAssignment(Map.of(Collections.min(group.memberIds()), new MemberAssignment(all, Map.of())));
    }
}
