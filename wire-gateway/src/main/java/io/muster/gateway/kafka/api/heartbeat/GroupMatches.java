package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.collection.NameSet;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What a group's patterns match in Muster's own list of topics, whether or not a member may describe it. Nothing in it is modified.
 *
 * @param topics the list that the patterns were matched against
 */
record GroupMatches(NameSet topics, SortedMap<String, SortedSet<String>> byPattern) {
    static final GroupMatches NONE = new GroupMatches(NameSet.EMPTY, Collections.emptySortedMap());

    /**
     * The matches in a later list.
     *
     * @param added the matches among the topics that are new in it; a pattern that is missing here is dropped
     */
    GroupMatches advancedTo(NameSet later, SortedMap<String, SortedSet<String>> added) {
        SortedMap<String, SortedSet<String>> merged = new TreeMap<>();
        added.forEach((pattern, more) -> {
            SortedSet<String> before = byPattern.getOrDefault(pattern, Collections.emptySortedSet());
            if (more.isEmpty() && later.containsAll(before)) {
                merged.put(pattern, before);
                return;
            }
            SortedSet<String> names = new TreeSet<>(before);
            names.removeIf(name -> !later.contains(name));
            names.addAll(more);
            merged.put(pattern, names);
        });
        return new GroupMatches(later, merged);
    }

    long count() {
        return byPattern.values().stream().mapToLong(Set::size).sum();
    }

    /** The topics that any pattern matches. */
    Set<String> names() {
        Set<String> names = new TreeSet<>();
        byPattern.values().forEach(names::addAll);
        return names;
    }

    SortedMap<String, SortedSet<String>> only(Predicate<String> isKept) {
        SortedMap<String, SortedSet<String>> kept = new TreeMap<>();
        byPattern.forEach((pattern, names) -> {
            SortedSet<String> some = new TreeSet<>(names);
            some.removeIf(isKept.negate());
            kept.put(pattern, some);
        });
        return kept;
    }
}
