package com.example;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.api.assignor.ConsumerGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.GroupAssignment;
import org.apache.kafka.coordinator.group.api.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.assignor.PartitionAssignorException;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;

/** Gives everything to the member whose rack comes first. It fails while the directory failover.faults has a file "throw" or "hang". */
public class FailoverAssignor implements ConsumerGroupPartitionAssignor, Configurable {
    private Path faults;

    @Override
    public void configure(Map<String, ?> properties) {
        faults = Path.of((String) properties.get("failover.faults"));
    }

    @Override
    public String name() {
        return "failover";
    }

    @Override
    public GroupAssignment assign(GroupSpec group, SubscribedTopicDescriber topics) {
        if (Files.exists(faults.resolve("throw"))) {
            throw new PartitionAssignorException("made to fail");
        }
        while (Files.exists(faults.resolve("hang"))) {
            Thread.yield();
        }
        String primary = group.memberIds().stream()
                .min(Comparator.comparing(id -> group.memberSubscription(id).rackId().orElse("")))
                .orElseThrow();
        Map<Uuid, Set<Integer>> all = new HashMap<>();
        for (Uuid topic : group.memberSubscription(primary).subscribedTopicIds()) {
            all.put(topic, IntStream.range(0, topics.numPartitions(topic)).boxed().collect(Collectors.toSet()));
        }
        MemberAssignment share = () -> all;
        return new GroupAssignment(Map.of(primary, share));
    }
}
