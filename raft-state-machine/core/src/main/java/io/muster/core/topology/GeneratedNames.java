package io.muster.core.topology;

import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the names that the Streams DSL gives to what a developer leaves unnamed. It numbers them in the order of the program. */
public final class GeneratedNames {
    private static final Pattern POSITIONAL = Pattern.compile("(KSTREAM|KTABLE)-[A-Z-]{0,60}\\d{10}");
    private static final Pattern TABLE_SUFFIX = Pattern.compile("-STATE-STORE-\\d{10}-changelog$");

    private GeneratedNames() {}

    /** Whether the name says only the kind and the position of its operator, so that another operator can get it. */
    public static boolean isPositional(String topic) {
        return POSITIONAL.matcher(topic).find();
    }

    /** The source after which an unnamed table's changelog is named: {@code APPLICATION-SOURCE-STATE-STORE-NUMBER-changelog}. */
    static Optional<String> sourceOfTable(String changelog, Set<String> sources) {
        Matcher suffix = TABLE_SUFFIX.matcher(changelog);
        return IntStream.range(0, suffix.find() ? suffix.start() : 0)
                .filter(place -> changelog.charAt(place) == '-')
                .mapToObj(dash -> changelog.substring(dash + 1, suffix.start()))
                .filter(sources::contains)
                .findFirst();
    }

    /** Whether a foreign-key join returns its matches to its left table through this topic. */
    static boolean isSubscriptionResponse(String topic) {
        return topic.toLowerCase(Locale.ROOT).contains("-subscription-response-");
    }

    /**
     * The positional names of the later topology that may mean something else than before: those of each subtopology whose sources or
     * positional names have changed, and of all that it feeds through such names. Both topologies must be canonical.
     */
    static SortedSet<String> withChangedSurroundings(Topology from, Topology to) {
        Set<String> unchanged =
                from.subtopologies().stream().map(GeneratedNames::surroundings).collect(Collectors.toSet());
        Map<String, List<Subtopology>> readers = new HashMap<>();
        Deque<Subtopology> changed = new ArrayDeque<>();
        for (Subtopology subtopology : to.subtopologies()) {
            if (unchanged.contains(surroundings(subtopology))) {
                subtopology
                        .repartitionSourceTopics()
                        .forEach(topic -> readers.computeIfAbsent(topic.name(), name -> new ArrayList<>())
                                .add(subtopology));
            } else {
                changed.add(subtopology);
            }
        }
        SortedSet<String> names = new TreeSet<>();
        Set<String> visited = new HashSet<>();
        while (!changed.isEmpty()) {
            Subtopology next = changed.remove();
            if (visited.add(next.id())) {
                written(next).stream()
                        .filter(names::add)
                        .forEach(name -> changed.addAll(readers.getOrDefault(name, List.of())));
            }
        }
        return names;
    }

    private static String surroundings(Subtopology subtopology) {
        return List.of(subtopology.allSources(), subtopology.sourceTopicRegexes(), written(subtopology))
                .toString();
    }

    private static List<String> written(Subtopology subtopology) {
        return Stream.concat(subtopology.changelogs().stream(), subtopology.repartitionSinkTopics().stream())
                .filter(GeneratedNames::isPositional)
                .toList();
    }
}
