package io.muster.admin.load;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.DoubleSupplier;

/** KEDA and Kubernetes' HPA at their defaults: every 15 s, 10% tolerance, up by four or twofold, down after 300 s. A pod starts in 10 s. */
final class SimulatedAutoscaler {
    final SimulatedLoad group;
    /** After every 15 seconds. */
    final List<Integer> sizes = new ArrayList<>();

    /** The replicas that the query asks for. */
    private final DoubleSupplier query;

    private final Deque<Integer> wishes = new ArrayDeque<>();

    private SimulatedAutoscaler(SimulatedLoad group, DoubleSupplier query) {
        this.group = group;
        this.query = query;
        wishes.add(group.members.size());
    }

    /** KEDA's own rule, for a group that is assigned by count. */
    static SimulatedAutoscaler byLag(SimulatedLoad group, int threshold) {
        group.balances = false;
        return new SimulatedAutoscaler(group, () -> (double) group.lag.getTotalLag() / threshold);
    }

    static SimulatedAutoscaler byMembersNeeded(SimulatedLoad group) {
        return new SimulatedAutoscaler(group, () -> group.advice.membersNeeded().orElseThrow());
    }

    /** Both triggers of {@code keda-load.yaml}. */
    static SimulatedAutoscaler byRecipe(SimulatedLoad group) {
        NavigableSet<Integer> lateAt = new TreeSet<>();
        return new SimulatedAutoscaler(group, () -> {
            boolean isNew = group.lag.getLagMillis() > 30_000
                    && lateAt.add(group.now)
                    && lateAt.subSet(group.now - 1_920, group.now - 120).isEmpty();
            return Math.max(
                    group.advice.membersNeeded().orElseThrow(), isNew ? (double) group.lag.getTotalLag() / 1_000 : 0);
        });
    }

    SimulatedAutoscaler until(int second) {
        while (group.now < second) {
            int size = group.run(5).members.size();
            double metric = query.getAsDouble();
            int wish = Math.abs(metric / size - 1) <= 0.1 ? size : (int) Math.ceil(metric);
            wishes.add(Math.max(1, wish));
            if (wishes.size() > 20) {
                wishes.remove();
            }
            int next = wish < size
                    ? Math.min(size, Collections.max(wishes))
                    : Math.min(wish, Math.max(size + 4, 2 * size));
            while (group.members.size() > next) {
                group.leave(group.members.size() - 1);
            }
            group.run(10);
            while (group.members.size() < Math.min(next, group.secondTopicFrom)) {
                group.join(group.members.size());
            }
            sizes.add(group.members.size());
        }
        return this;
    }

    int size() {
        return group.members.size();
    }

    int memberMinutes() {
        return sizes.stream().mapToInt(size -> size).sum() / 4;
    }

    @Override
    public String toString() {
        return memberMinutes() + " at " + group.p99() + " s";
    }
}
