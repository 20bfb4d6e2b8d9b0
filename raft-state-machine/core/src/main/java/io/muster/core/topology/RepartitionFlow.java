package io.muster.core.topology;

import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/** Follows partition counts through a topology: from the topics that a subtopology reads to the repartition topics that it writes. */
final class RepartitionFlow {
    private RepartitionFlow() {}

    /**
     * The counts of the repartition topics that are fixed or that a count reaches.
     *
     * <p>Kafka passes over all subtopologies until nothing changes, and gives each sink the largest count that its subtopology's
     * sources have by then. The order therefore affects the result, and a group migrated from Kafka must get the same counts. This
     * makes only those of Kafka's visits that change something: the first of each subtopology after one of its sources has a count.
     *
     * @param external the partition count of an external source topic
     */
    static Map<String, Integer> counts(Topology topology, ToIntFunction<String> external) {
        List<Subtopology> order = inKafkasOrder(topology);
        Map<String, Integer> counts = fixedCounts(topology);
        Map<String, List<Integer>> readers = new HashMap<>();
        TreeSet<Integer> due = new TreeSet<>();
        for (int place = 0; place < order.size(); place++) {
            for (InternalTopic topic : order.get(place).repartitionSourceTopics()) {
                readers.computeIfAbsent(topic.name(), name -> new ArrayList<>()).add(place);
            }
            if (maxSourcePartitions(order.get(place), external, counts).isPresent()) {
                due.add(place);
            }
        }
        BitSet visited = new BitSet();
        int place = -1;
        while (!due.isEmpty()) {
            place = Objects.requireNonNullElse(due.higher(place), due.first());
            due.remove(place);
            visited.set(place);
            int count = maxSourcePartitions(order.get(place), external, counts).orElseThrow();
            for (String sink : order.get(place).repartitionSinkTopics()) {
                if (counts.putIfAbsent(sink, count) == null) {
                    readers.getOrDefault(sink, List.of()).stream()
                            .filter(reader -> !visited.get(reader))
                            .forEach(due::add);
                }
            }
        }
        return counts;
    }

    /** The counts that the topology itself gives to repartition topics. */
    static Map<String, Integer> fixedCounts(Topology topology) {
        Map<String, Integer> counts = new HashMap<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            for (InternalTopic topic : subtopology.repartitionSourceTopics()) {
                if (topic.partitions() != 0) {
                    counts.put(topic.name(), topic.partitions());
                }
            }
        }
        return counts;
    }

    /** The largest known count among the subtopology's sources. */
    static OptionalInt maxSourcePartitions(
            Subtopology subtopology, ToIntFunction<String> external, Map<String, Integer> counts) {
        long max = Long.MIN_VALUE;
        for (String topic : subtopology.sourceTopics()) {
            max = Math.max(max, external.applyAsInt(topic));
        }
        for (InternalTopic topic : subtopology.repartitionSourceTopics()) {
            Integer count = counts.get(topic.name());
            max = count == null ? max : Math.max(max, count);
        }
        return max == Long.MIN_VALUE ? OptionalInt.empty() : OptionalInt.of((int) max);
    }

    /** Kafka visits subtopologies in the hash order of their ids. */
    private static List<Subtopology> inKafkasOrder(Topology topology) {
        HashMap<String, Subtopology> byId = new HashMap<>();
        topology.subtopologies().forEach(subtopology -> byId.put(subtopology.id(), subtopology));
        return List.copyOf(byId.values());
    }
}
