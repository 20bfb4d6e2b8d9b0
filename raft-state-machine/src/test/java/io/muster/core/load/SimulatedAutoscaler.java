package io.muster.core.load;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/** KEDA and Kubernetes' HPA at their defaults: every 15 s, 10% tolerance, up by four or twofold, down after 300 s. A pod starts in 10 s. */
final class SimulatedAutoscaler {
    final SimulatedLoad group;
    /** After every 15 seconds. */
    final List<Integer> sizes = new ArrayList<>();

    private final int lagThreshold;
    private final Deque<Integer> wishes = new ArrayDeque<>();
    /** The query takes the last value. */
    private double metric;

    /** @param lagThreshold the records per replica of KEDA's rule of lag; 0 scales by the members needed, and assigns by load */
    SimulatedAutoscaler(SimulatedLoad group, int lagThreshold) {
        this.group = group;
        this.lagThreshold = lagThreshold;
        group.balances = lagThreshold == 0;
        metric = group.members.size();
        wishes.add(group.members.size());
    }

    SimulatedAutoscaler until(int second) {
        while (group.now < second) {
            int size = group.run(5).members.size();
            if (lagThreshold > 0) {
                metric = (double) group.lag / lagThreshold;
            } else {
                group.advice.membersNeeded().ifPresent(needed -> metric = needed);
            }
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
}
