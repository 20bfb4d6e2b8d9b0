package io.muster.admin.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A directed graph of names. */
final class Edges {
    private final Map<String, List<String>> targets = new HashMap<>();

    void add(String from, String to) {
        targets.computeIfAbsent(from, absent -> new ArrayList<>()).add(to);
    }

    void addBothWays(String one, String other) {
        add(one, other);
        add(other, one);
    }

    boolean leadsFrom(String name) {
        return targets.containsKey(name);
    }

    /** Includes the starts. The set is new. */
    Set<String> reachableFrom(Collection<String> starts) {
        Set<String> seen = new HashSet<>(starts);
        Deque<String> open = new ArrayDeque<>(starts);
        while (!open.isEmpty()) {
            for (String next : targets.getOrDefault(open.remove(), List.of())) {
                if (seen.add(next)) {
                    open.add(next);
                }
            }
        }
        return seen;
    }
}
