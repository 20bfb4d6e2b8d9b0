package io.muster.admin.load;

import io.muster.admin.load.Measures.OfMember;
import io.muster.admin.load.Measures.OfUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Learns the relative cost of a record in each topic or subtopology. A member with a backlog works at full speed whatever it reads, so its paces under two
 * assignments reveal the costs. Until then, all records cost the same. Not thread-safe.
 */
final class TopicCosts {
    /** A learned cost differs from the default of 1 by at most this factor. */
    private static final double MAX_RATIO = 30;

    private final Map<String, Double> costs = new HashMap<>();

    /** Adjusts the costs from one member's paces by key under two assignments, assuming that the member did the same total work under both. */
    void learn(Map<String, Double> before, Map<String, Double> after) {
        Map<String, Double> changes = new HashMap<>(after);
        before.forEach((key, pace) -> changes.merge(key, -pace, Double::sum));
        double more = changes.entrySet().stream()
                .mapToDouble(each -> costOf(each.getKey()) * Math.max(0, each.getValue()))
                .sum();
        double less = more - work(changes);
        double noise = (Measures.MARGIN - 1) * Math.max(work(before), work(after));
        changes.keySet().removeIf(key -> before.getOrDefault(key, 0.0) + after.getOrDefault(key, 0.0) < 1);
        double noticeable = Math.copySign(Measures.MARGIN - 1, more - less);
        Predicate<String> isLess = key -> changes.getOrDefault(key, 0.0) < noticeable * before.getOrDefault(key, 0.0);
        // If the paces of all keys have changed alike, the member has only become slower or faster.
        if (Math.abs(more - less) > noise
                && changes.keySet().stream().map(isLess::test).distinct().count() > 1) {
            double factor = Math.sqrt((more + noise) / (less + noise));
            for (String key : changes.keySet()) {
                double cost = isLess.test(key) ? costOf(key) * factor : costOf(key) / factor;
                costs.put(key, Math.max(1 / MAX_RATIO, Math.min(MAX_RATIO, cost)));
            }
        }
    }

    /** Discards the costs. Like a capacity, they are valid for only one overload. */
    void forget() {
        costs.clear();
    }

    private double costOf(String key) {
        return costs.getOrDefault(key, 1.0);
    }

    private double work(Map<String, Double> offsets) {
        return offsets.entrySet().stream()
                .mapToDouble(each -> costOf(each.getKey()) * each.getValue())
                .sum();
    }

    /** Converts the measures from offsets to work, by multiplying each key's offsets by its cost. */
    Measures weigh(Measures measures) {
        if (costs.isEmpty()) {
            return measures;
        }
        List<OfUnit> units = IntStream.range(0, measures.units().size())
                .mapToObj(index -> {
                    OfUnit unit = measures.units().get(index);
                    double cost =
                            costOf(measures.layout().units().get(index).id().key());
                    return new OfUnit(
                            cost * unit.arrivals(), cost * unit.rate(), cost * unit.backlog(), unit.isMovable());
                })
                .toList();
        double[] work = new Measures(measures.layout(), units, measures.members()).rates(measures.owners());
        List<OfMember> members = IntStream.range(0, work.length)
                .mapToObj(index -> {
                    OfMember member = measures.members().get(index);
                    double pace = work(member.paceByKey());
                    return member.with(
                            member.state(),
                            member.capacity() > 0 ? pace : 0,
                            member.isMeasuredNow() ? pace : work[index]);
                })
                .toList();
        return new Measures(measures.layout(), units, members);
    }
}
