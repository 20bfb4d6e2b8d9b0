package io.muster.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.load.Layout;
import io.muster.core.load.WeightedPlacement;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** How even joins and leaves keep each topic, and the total, in a group with stored weights. */
@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
class TopicSpreadByLoadProperties {
    @Property(tries = 100)
    void rollingRestart_givesNobodyMoreThanItsShareOfATopic(@ForAll long seed, @ForAll boolean surges) {
        Random random = new Random(seed);
        Deployment group =
                new Deployment().topic("cheap", random.ints(12, 170, 195)).topic("costly", random.ints(12, 16, 21));
        group.resize(5, random);

        for (int step = 0; step < 30; step++) {
            group.resize(step % 2 == 1 ? 5 : surges ? 6 : 4, random);

            assertThat(List.of(group.mostOf("cheap"), group.mostOf("costly")))
                    .containsOnly(Math.ceil(12.0 / group.members.size()));
        }
    }

    @Property(tries = 100)
    void topicsWithoutSkew_keepTheCountsEven_whateverTheirRates(@ForAll long seed) {
        Random random = new Random(seed);
        Deployment group = new Deployment();
        int largest = random.nextBoolean() ? 2 : 16;
        for (int topic = random.nextInt(12); topic >= 0; topic--) {
            int percent = random.nextInt(500);
            group.topic("t" + topic, IntStream.generate(() -> percent).limit(1 + random.nextInt(largest)));
        }

        for (int step = 0; step < 10; step++) {
            group.resize(1 + random.nextInt(10), random);

            DoubleSummaryStatistics counts = group.sums(unit -> 1);
            assertThat(counts.getMax() - counts.getMin()).isLessThanOrEqualTo(1);
            group.percents.forEach((topic, all) -> assertThat(group.mostOf(topic))
                    .isLessThanOrEqualTo(Math.ceil((double) all.size() / group.members.size()) + 1));
        }
    }

    @Property(tries = 100)
    void scaling_leavesTheBusiestMemberNearTheAverage(@ForAll long seed, @ForAll boolean isAtOnce) {
        Random random = new Random(seed);
        Deployment group = new Deployment().topic("foo", random.ints(48, 10, 200));
        DoubleSummaryStatistics excess = new DoubleSummaryStatistics();

        for (int step = 0; step < 10; step++) {
            int size = 2 + random.nextInt(11);
            while (group.members.size() != size) {
                group.resize(
                        isAtOnce ? size : group.members.size() + Integer.signum(size - group.members.size()), random);
            }
            DoubleSummaryStatistics loads = group.sums(group.weights()::weightOf);
            excess.accept(loads.getMax() / loads.getAverage());
        }

        assertThat(excess.getAverage()).isLessThan(1.2);
    }

    @Example
    void hotPartition_doesNotPushAnotherTopicOntoTheOthers() {
        Deployment group = new Deployment()
                .topic("cheap", IntStream.range(0, 12).map(number -> number == 0 ? 2_000 : 10))
                .topic("costly", IntStream.generate(() -> 20).limit(12));

        for (int size : List.of(1, 2, 3, 2)) {
            group.resize(size, new Random(1));

            assertThat(group.mostOf("costly")).isLessThanOrEqualTo(12.0 / size + 1);
        }
    }

    @Example
    void slowMember_getsLessOfEachTopic() {
        Deployment group = new Deployment()
                .topic("cheap", IntStream.generate(() -> 180).limit(10))
                .topic("costly", IntStream.generate(() -> 20).limit(10));
        group.capacities.put("m2", 50);
        group.resize(2, new Random(1));

        group.resize(3, new Random(1));

        assertThat(group.owners.keySet())
                .filteredOn(unit -> group.owners.get(unit).equals("m2"))
                .map(UnitId::key)
                .containsExactly("cheap", "cheap", "costly", "costly");
    }

    @Example
    void largeGroup_spreadsEachTopicToo() {
        Random random = new Random(1);
        Deployment group = new Deployment()
                .topic("cheap", random.ints(5_000, 170, 195))
                .topic("costly", random.ints(5_000, 16, 21));

        for (int size : List.of(1, 2, 500, 501, 600, 599, 300)) {
            group.resize(size, random);

            assertThat(group.mostOf("costly")).isLessThanOrEqualTo(1.1 * 5_000 / size + 1);
        }
    }

    private static final class Deployment {
        final TreeMap<String, List<Integer>> percents = new TreeMap<>();
        final TreeMap<String, Integer> capacities = new TreeMap<>();
        final List<String> members = new ArrayList<>();
        final Map<UnitId, String> owners = new LinkedHashMap<>();
        int started;

        Deployment topic(String name, IntStream weights) {
            percents.put(name, weights.boxed().toList());
            IntStream.range(0, percents.get(name).size()).forEach(number -> owners.put(new UnitId(name, number), ""));
            return this;
        }

        LoadWeights weights() {
            return new LoadWeights(percents, capacities);
        }

        /** In one rebalance. */
        void resize(int size, Random random) {
            while (members.size() > size) {
                members.remove(random.nextInt(members.size()));
            }
            while (members.size() < size) {
                members.add(random.nextInt(members.size() + 1), "m" + started++);
            }
            List<Layout.Unit> units = owners.keySet().stream()
                    .map(id -> new Layout.Unit(id, List.of(), members.indexOf(owners.get(id)), true))
                    .toList();
            Layout layout = new Layout(
                    members.stream().map(id -> new Layout.Member(id, id, true)).toList(), units, Layout.Fit.ANY, "");
            int[] placed = WeightedPlacement.owners(layout, new LoadPlan(weights(), List.of()));
            IntStream.range(0, placed.length)
                    .forEach(unit -> owners.put(units.get(unit).id(), members.get(placed[unit])));
        }

        double mostOf(String topic) {
            return sums(unit -> unit.key().equals(topic) ? 1 : 0).getMax();
        }

        DoubleSummaryStatistics sums(ToDoubleFunction<UnitId> weight) {
            double[] sums = new double[members.size()];
            owners.forEach((unit, owner) -> sums[members.indexOf(owner)] += weight.applyAsDouble(unit));
            return DoubleStream.of(sums).summaryStatistics();
        }
    }
}
