package io.muster.testing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * Random versions of one Streams application. A version moves a few or most topics of the one before to another step, adds or drops them. So
 * sources, stores and repartition topics come and go, and subtopologies shift, merge and split.
 */
public final class RandomReleases {
    /** The partition count of most topics, and the fixed count of all repartition topics. */
    public static final int PARTITIONS = 3;

    private static final int WIDE_PARTITIONS = 5;
    private static final String WIDE = "wide";
    private static final List<String> SOURCES = List.of("in-a", "in-b", "in-c", WIDE);
    private static final List<String> STORES = List.of("store-a", "store-b");
    private static final List<String> REPARTITIONS = List.of("repartition-a", "repartition-b");
    private static final List<String> TOPICS =
            Stream.of(SOURCES, STORES, REPARTITIONS).flatMap(List::stream).toList();
    private static final int STEPS = 4;

    /** @param steps its subtopologies; the id of each is its place in the list */
    public record Release(List<Step> steps) {
        /** Fails if there is no such subtopology: a Streams client dies of such a task. */
        public Step step(String id) {
            int place = Integer.parseInt(id);
            if (place >= steps.size()) {
                throw new AssertionError("There is no subtopology " + id + " in " + this);
            }
            return steps.get(place);
        }
    }

    /** A subtopology. */
    public record Step(
            String id,
            List<String> sources,
            List<String> repartitionSources,
            List<String> sinks,
            List<String> changelogs) {
        public List<String> read() {
            return Stream.concat(sources.stream(), repartitionSources.stream()).toList();
        }

        List<String> readOrLogged() {
            return Stream.concat(read().stream(), changelogs.stream()).toList();
        }
    }

    private final IntUnaryOperator pick;

    /** The step of each topic; {@link #STEPS} if it is not used. */
    private final Map<String, Integer> places = new TreeMap<>();

    private RandomReleases(IntUnaryOperator pick) {
        this.pick = pick;
        TOPICS.forEach(this::place);
    }

    /** @param pick draws a number from 0 to below its argument */
    public static List<Release> draw(int count, IntUnaryOperator pick) {
        RandomReleases random = new RandomReleases(pick);
        List<Release> releases = new ArrayList<>();
        while (releases.size() < count) {
            int maxChanges = pick.applyAsInt(2) == 0 ? 3 : 2 * TOPICS.size();
            for (int changes = 1 + pick.applyAsInt(maxChanges); changes > 0; changes--) {
                random.place(TOPICS.get(pick.applyAsInt(TOPICS.size())));
            }
            Release next = random.release();
            if (!next.steps().isEmpty() && !releases.contains(next)) {
                releases.add(next);
            }
        }
        return releases;
    }

    /** The partition count of every topic that a version may use. */
    public static SortedMap<String, Integer> partitionCounts() {
        SortedMap<String, Integer> counts = new TreeMap<>();
        TOPICS.forEach(topic -> counts.put(topic, PARTITIONS));
        counts.put(WIDE, WIDE_PARTITIONS);
        STORES.forEach(store -> counts.put(store + "-" + WIDE, WIDE_PARTITIONS));
        return Collections.unmodifiableSortedMap(counts);
    }

    private void place(String topic) {
        places.put(topic, pick.applyAsInt(STEPS + 1));
    }

    /** A step that reads nothing drops out, and the later ones move up. The step before a repartition topic's reader writes it. */
    private Release release() {
        List<Integer> used = new ArrayList<>();
        for (int place = 0; place < STEPS; place++) {
            if (!at(place, SOURCES).isEmpty()
                    || (!used.isEmpty() && !at(place, REPARTITIONS).isEmpty())) {
                used.add(place);
            }
        }
        List<Step> steps = new ArrayList<>();
        for (int id = 0; id < used.size(); id++) {
            int place = used.get(id);
            String width = at(place, SOURCES).contains(WIDE) ? "-" + WIDE : "";
            steps.add(new Step(
                    String.valueOf(id),
                    at(place, SOURCES),
                    id == 0 ? List.of() : at(place, REPARTITIONS),
                    id + 1 == used.size() ? List.of() : at(used.get(id + 1), REPARTITIONS),
                    at(place, STORES).stream().map(store -> store + width).toList()));
        }
        return new Release(List.copyOf(steps));
    }

    private List<String> at(int place, List<String> topics) {
        return topics.stream()
                .filter(topic -> Objects.equals(places.get(topic), place))
                .toList();
    }
}
