package io.muster.admin.load;

import io.muster.core.collection.SafeCopies;
import java.util.HashMap;
import java.util.Map;

/** One member's pace in each topic or subtopology while it has a backlog, in offsets per interval. Not thread-safe. */
final class TopicMix {
    private final TopicCosts costs;
    private Map<String, Double> running = Map.of();
    private double time;
    private Map<String, Double> latest = Map.of();
    private Map<String, Double> earlier = Map.of();

    TopicMix(TopicCosts costs) {
        this.costs = costs;
    }

    /** Adds a commit to the moving average. The member must have had a backlog both at this commit and at the previous one. */
    void onCommit(double gap, Map<String, Double> processed, boolean isSaturated) {
        time += gap;
        double share = Math.max(gap / time, gap / (gap + 2 * Measures.SETTLING));
        Map<String, Double> next = new HashMap<>();
        running.forEach((key, pace) -> next.put(key, (1 - share) * pace));
        processed.forEach((key, offsets) -> next.merge(key, share * offsets / gap, Double::sum));
        running = SafeCopies.mapOf(next);
        latest = time > gap ? running : latest;
        if (isSaturated && time >= Measures.SETTLING / 2 && !earlier.isEmpty()) {
            costs.learn(earlier, latest);
        }
    }

    /** Ends the current measurement, because the member's backlog is gone or its assignment has changed. */
    void end() {
        earlier = time >= Measures.SETTLING / 2 ? latest : earlier;
        running = Map.of();
        time = 0;
    }

    Map<String, Double> latest() {
        return latest;
    }
}
