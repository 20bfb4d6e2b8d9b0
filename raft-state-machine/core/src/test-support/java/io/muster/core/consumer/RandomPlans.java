package io.muster.core.consumer;

import io.muster.core.load.Layout;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;

/** Plans that no planner would make: any weights, and moves that may not be allowed. */
final class RandomPlans {
    private RandomPlans() {}

    static LoadPlan of(Layout layout, Random random) {
        TreeMap<String, List<Integer>> weights = new TreeMap<>();
        List<LoadMove> moves = new ArrayList<>();
        for (Layout.Unit unit : layout.units()) {
            weights.computeIfAbsent(unit.id().key(), key -> new ArrayList<>())
                    .add(random.nextInt(random.nextInt(8) == 0 ? 1_000 : 150));
            if (unit.owner() != Layout.NOBODY && random.nextInt(8) == 0) {
                moves.add(new LoadMove(
                        unit.id(),
                        layout.members().get(unit.owner()).id(),
                        layout.members()
                                .get(random.nextInt(layout.members().size()))
                                .id()));
            }
        }
        TreeMap<String, Integer> capacities = new TreeMap<>();
        layout.members().stream()
                .filter(member -> random.nextInt(3) == 0)
                .forEach(member -> capacities.put(member.stableId(), 30 + random.nextInt(150)));
        return new LoadPlan(new LoadWeights(weights, capacities), moves);
    }
}
