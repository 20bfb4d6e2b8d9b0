package io.muster.cluster.simulation.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Makes clients commit in windows that are too short for chance to hit often. */
public final class CommitPrompts {
    private final Map<String, List<Runnable>> clients = new TreeMap<>();

    void add(String groupId, Runnable commit) {
        clients.computeIfAbsent(groupId, id -> new ArrayList<>()).add(commit);
    }

    public void prompt(String groupId) {
        clients.getOrDefault(groupId, List.of()).forEach(Runnable::run);
    }

    public void promptAll() {
        clients.keySet().forEach(this::prompt);
    }
}
