package io.muster.core.assignor.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.assignor.task.CheapestMatching.Bin;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
class CheapestMatchingProperties {
    private static final int OUTSIDE = 1_000_000;
    private static final int FORBIDDEN = -1;

    @Property(tries = 300)
    void solve_costsAsLittleAsTheBestOfAllPlacements(@ForAll long seed) {
        Problem problem = Problem.random(new Random(seed), 6, 3, 3);

        assertThat(problem.solve()).isEqualTo(problem.cheapest(0, new int[problem.sizes.length]));
    }

    /** Nearly every item finds all its bins full, so the searches spend their budget. */
    @Example
    void solve_ofALargeCrowdedInput_keepsTheSizesAndFillsTheBins() {
        Problem problem = Problem.random(new Random(1), 3_000, 20, 200);
        int places = IntStream.of(problem.sizes).sum() + problem.extraPlaces;

        long outside = problem.solve() / OUTSIDE;

        assertThat(outside).isEqualTo(3_000 - places);
    }

    /** Each bin may use one extra place. */
    private static final class Problem {
        private final int[] sizes;
        private final int extraPlaces;
        private final int[][] costs;

        private Problem(int[] sizes, int extraPlaces, int[][] costs) {
            this.sizes = sizes;
            this.extraPlaces = extraPlaces;
            this.costs = costs;
        }

        static Problem random(Random random, int items, int bins, int sizeBound) {
            int[][] costs = new int[items][];
            for (int item = 0; item < items; item++) {
                costs[item] = random.ints(bins, -8, 20)
                        .map(cost -> Math.max(cost, FORBIDDEN))
                        .toArray();
            }
            return new Problem(random.ints(bins, 0, sizeBound).toArray(), random.nextInt(bins), costs);
        }

        long solve() {
            CheapestMatching<Integer> matching = new CheapestMatching<>(extraPlaces);
            List<Bin<Integer>> bins = IntStream.range(0, sizes.length)
                    .mapToObj(bin -> matching.addBin(bin, sizes[bin], 1))
                    .toList();
            List<CheapestMatching<Integer>.Item> items = new ArrayList<>();
            for (int[] options : costs) {
                CheapestMatching<Integer>.Item item = matching.addItem(OUTSIDE);
                IntStream.range(0, options.length)
                        .filter(bin -> options[bin] != FORBIDDEN)
                        .forEach(bin -> item.allow(bins.get(bin), options[bin]));
                items.add(item);
            }
            matching.solve();
            int[] loads = new int[sizes.length];
            long total = 0;
            for (int item = 0; item < costs.length; item++) {
                int[] options = costs[item];
                items.get(item).place().ifPresent(bin -> loads[bin]++);
                total += items.get(item).place().map(bin -> options[bin]).orElse(OUTSIDE);
            }
            assertThat(fits(loads)).isTrue();
            return total;
        }

        long cheapest(int item, int[] loads) {
            if (item == costs.length) {
                return 0;
            }
            long best = OUTSIDE + cheapest(item + 1, loads);
            for (int bin = 0; bin < sizes.length; bin++) {
                loads[bin]++;
                if (costs[item][bin] != FORBIDDEN && fits(loads)) {
                    best = Math.min(best, costs[item][bin] + cheapest(item + 1, loads));
                }
                loads[bin]--;
            }
            return best;
        }

        private boolean fits(int[] loads) {
            int extra = 0;
            for (int bin = 0; bin < sizes.length; bin++) {
                if (loads[bin] > sizes[bin] + 1) {
                    return false;
                }
                extra += Math.max(0, loads[bin] - sizes[bin]);
            }
            return extra <= extraPlaces;
        }
    }
}
