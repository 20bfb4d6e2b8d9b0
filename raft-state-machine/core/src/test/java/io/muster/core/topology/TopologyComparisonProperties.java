package io.muster.core.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.streams.TopologyNotation;
import io.muster.core.topology.TopologyDifference.Verdict;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.Subtopology;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** Random pairs of topologies, of which the second is the first with a few edits. */
@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
class TopologyComparisonProperties {
    private static final List<String> TOPICS = List.of("a", "b", "c", "*p", "*q", "+s", "+t", "+u", ">p", ">q");

    @Property(tries = 300)
    void anyPair_isTheSameVersion_exactlyIfItsCanonicalFormsAreEqual(@ForAll long seed) {
        Pair pair = Pair.of(seed);

        assertThat(pair.difference().verdict() == Verdict.SAME)
                .isEqualTo(CanonicalTopology.of(pair.from()).equals(CanonicalTopology.of(pair.to())));
    }

    @Property(tries = 300)
    void compatibleChange_keepsEveryStore(@ForAll long seed) {
        Pair pair = Pair.of(seed);
        if (pair.difference().verdict() == Verdict.NEEDS_APPROVAL) {
            assertThat(pair.difference().losses()).isNotEmpty();
            return;
        }
        for (Subtopology earlier : pair.from().subtopologies()) {
            assertThat(earlier.changelogs()).allMatch(pair.to().requiredTopics()::contains);
        }
    }

    @Property(tries = 100)
    void topologyInAnotherOrder_hasTheSameCanonicalForm(@ForAll long seed) {
        Random random = new Random(seed);
        Map<String, Integer> places = places(random);

        assertThat(CanonicalTopology.of(topology(places, random)))
                .isEqualTo(CanonicalTopology.of(topology(places, random)));
    }

    private record Pair(Topology from, Topology to, TopologyDifference difference) {
        static Pair of(long seed) {
            Random random = new Random(seed);
            Map<String, Integer> places = places(random);
            Topology from = topology(places, random);
            for (int edits = random.nextInt(4); edits > 0; edits--) {
                places.put(TOPICS.get(random.nextInt(TOPICS.size())), place(random));
            }
            Topology to = topology(places, random);
            return new Pair(from, to, TopologyComparison.compare(from, to));
        }
    }

    /** For each topic, the id of its subtopology; negative if the topology lacks it. */
    private static Map<String, Integer> places(Random random) {
        Map<String, Integer> places = new TreeMap<>();
        TOPICS.forEach(topic -> places.put(topic, place(random)));
        return places;
    }

    private static int place(Random random) {
        return random.nextInt(5) - 2;
    }

    /** Each subtopology joins all its sources. Its lists are in random order. */
    private static Topology topology(Map<String, Integer> places, Random random) {
        Map<Integer, List<String>> words = new TreeMap<>();
        places.forEach((topic, id) ->
                words.computeIfAbsent(id, absent -> new ArrayList<>()).add(topic));
        words.keySet().removeIf(id -> id < 0);
        List<Subtopology> subtopologies = new ArrayList<>();
        words.forEach((id, topics) -> {
            Collections.shuffle(topics, random);
            topics.add("~" + String.join(",", topics).replace("*", ""));
            subtopologies.add(TopologyNotation.subtopology(String.valueOf(id), topics));
        });
        return new Topology(0, subtopologies);
    }
}
