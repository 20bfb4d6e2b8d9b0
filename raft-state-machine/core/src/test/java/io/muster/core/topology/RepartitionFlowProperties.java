package io.muster.core.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.streams.TopologyNotation;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.Subtopology;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
class RepartitionFlowProperties {
    /** A source topic's name is its partition count. */
    private static final ToIntFunction<String> EXTERNAL = Integer::parseInt;

    @Property(tries = 500)
    void counts_ofAnyTopology_areThoseOfRepeatedPassesInHashOrder(@ForAll long seed) {
        Random random = new Random(seed);
        Topology topology = new Topology(
                0,
                IntStream.rangeClosed(0, random.nextInt(20))
                        .mapToObj(id -> subtopology(String.valueOf(id), random))
                        .toList());

        assertThat(RepartitionFlow.counts(topology, EXTERNAL)).isEqualTo(byPasses(topology));
    }

    private static Subtopology subtopology(String id, Random random) {
        List<String> words = new ArrayList<>();
        random.ints(random.nextInt(4) / 3, 1, 9).forEach(count -> words.add(String.valueOf(count)));
        random.ints(random.nextInt(4), 0, 12).forEach(topic -> words.add("*r" + topic + (topic == 0 ? "=3" : "")));
        random.ints(random.nextInt(3), 0, 12).forEach(topic -> words.add(">r" + topic));
        return TopologyNotation.subtopology(id, words);
    }

    private static Map<String, Integer> byPasses(Topology topology) {
        Map<String, Subtopology> byId = new HashMap<>();
        topology.subtopologies().forEach(subtopology -> byId.put(subtopology.id(), subtopology));
        Map<String, Integer> counts = RepartitionFlow.fixedCounts(topology);
        for (int pass = 0; pass < byId.size(); pass++) {
            for (Subtopology subtopology : byId.values()) {
                for (String sink : subtopology.repartitionSinkTopics()) {
                    RepartitionFlow.maxSourcePartitions(subtopology, EXTERNAL, counts)
                            .ifPresent(count -> counts.putIfAbsent(sink, count));
                }
            }
        }
        return counts;
    }
}
