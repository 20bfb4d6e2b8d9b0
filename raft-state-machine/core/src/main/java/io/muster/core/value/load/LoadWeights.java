package io.muster.core.value.load;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Coarse measures of a group, in percent. What is not named is average.
 *
 * @param byKey each unit's rate against the mean, by its key and number; 0 or more
 * @param capacities each member's capacity against that of a typical member, by its stable id; 1 or more
 */
public record LoadWeights(SortedMap<String, List<Integer>> byKey, SortedMap<String, Integer> capacities) {
    public static final int AVERAGE = 100;
    public static final LoadWeights NONE = new LoadWeights(new TreeMap<>(), new TreeMap<>());

    /** The share of the load that must have gone to other units before the weights count as changed. */
    private static final double SIGNIFICANT_SHIFT = 0.15;

    public LoadWeights {
        TreeMap<String, List<Integer>> copy = new TreeMap<>(byKey);
        copy.replaceAll((key, percents) -> List.copyOf(percents));
        byKey = Collections.unmodifiableSortedMap(copy);
        capacities = Collections.unmodifiableSortedMap(new TreeMap<>(capacities));
    }

    /** 1 for an average unit. */
    public double weightOf(UnitId unit) {
        List<Integer> percents = byKey.getOrDefault(unit.key(), List.of());
        return unit.number() < percents.size() ? (double) percents.get(unit.number()) / AVERAGE : 1;
    }

    /** 1 for a typical member. */
    public double capacityOf(String stableId) {
        return (double) capacities.getOrDefault(stableId, AVERAGE) / AVERAGE;
    }

    /** Whether the load of these units has shifted by more than noise would. */
    public boolean differsFrom(LoadWeights earlier) {
        double shifted = 0;
        int units = 0;
        for (String key : byKey.keySet()) {
            for (int number = 0; number < byKey.getOrDefault(key, List.of()).size(); number++) {
                UnitId unit = new UnitId(key, number);
                shifted += Math.abs(weightOf(unit) - earlier.weightOf(unit)) / 2;
                units++;
            }
        }
        return shifted > SIGNIFICANT_SHIFT * units;
    }
}
