package io.muster.cluster.simulation.machine;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The links between all hosts. A cut drops packets silently, until it heals. */
public final class Links {
    public static final String CLIENTS = "clients";

    private final Set<List<String>> cuts = new HashSet<>();
    private final List<Runnable> waiting = new ArrayList<>();

    public static String node(int id) {
        return "node" + id;
    }

    public static String gateway(int id) {
        return "gateway" + id;
    }

    public static String broker(int id) {
        return "broker" + id;
    }

    /** Cuts one direction. */
    public void cut(List<String> from, List<String> to) {
        from.forEach(sender -> to.forEach(receiver -> cuts.add(List.of(sender, receiver))));
    }

    public void heal() {
        cuts.clear();
        waiting.forEach(Runnable::run);
        waiting.clear();
    }

    boolean isCut(String from, String to) {
        return !cuts.isEmpty() && cuts.contains(List.of(from, to));
    }

    public boolean worksBothWays(String one, String other) {
        return !isCut(one, other) && !isCut(other, one);
    }

    void onceHealed(Runnable task) {
        waiting.add(task);
    }
}
