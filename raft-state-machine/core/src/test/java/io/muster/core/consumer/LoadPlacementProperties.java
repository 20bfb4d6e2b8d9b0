package io.muster.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.load.Layout;
import io.muster.core.value.load.UnitId;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** The targets of a group with random weights. {@link PlannedGroup#owners} checks that each partition has one eligible owner. */
@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
class LoadPlacementProperties {
    private static final List<String> SUBSCRIPTIONS = List.of("foo,bar,baz", "foo,bar,baz", "foo,bar", "foo", "baz");

    @Property(tries = 40)
    void join_movesOnlyToTheNewcomer_andLeave_onlyFromTheLeaver(@ForAll long seed) {
        Random random = new Random(seed);
        PlannedGroup group = new PlannedGroup("foo=" + (1 + random.nextInt(30)) + " bar=7 baz=2");
        group.play("join m0 topics=foo,bar,baz");
        List<String> others = new ArrayList<>();
        for (int step = 1; step < 15; step++) {
            group.storeWeightsOf(RandomPlans.of(group.layout(), random));
            Map<UnitId, String> before = group.owners();
            if (others.isEmpty() || random.nextInt(3) > 0) {
                String id = "m" + step;
                others.add(id);
                group.play("join " + id + " topics=" + SUBSCRIPTIONS.get(random.nextInt(SUBSCRIPTIONS.size())));
                group.owners()
                        .forEach((unit, owner) -> assertThat(owner)
                                .matches(now -> now.equals(before.get(unit)) || !before.containsValue(now)));
            } else {
                String id = others.remove(random.nextInt(others.size()));
                group.play("leave " + id, "new-leader");
                group.assign();
                group.owners()
                        .forEach((unit, owner) -> assertThat(owner)
                                .matches(now ->
                                        List.of(id, now).contains(before.get(unit)) || !before.containsValue(now)));
            }
        }
    }

    @Property(tries = 40)
    void range_keepsTopicsOfOneSizeTogether_whateverChanges(@ForAll long seed) {
        Random random = new Random(seed);
        PlannedGroup group = new PlannedGroup("foo=6 bar=6 baz=4");
        group.play("join m0 topics=foo,bar,baz", "join m1 topics=foo,bar,baz");
        group.storeWeightsOf(RandomPlans.of(group.layout(), random));
        group.play("beat m0 assignor=range");
        for (int step = 2; step < 12; step++) {
            Map<UnitId, String> owners = group.owners();
            assertThat(owners.keySet().stream()
                            .collect(Collectors.groupingBy(
                                    unit -> List.of(partitions(group, unit), unit.number()),
                                    Collectors.mapping(owners::get, Collectors.toSet())))
                            .values())
                    .allMatch(together -> together.size() == 1);
            group.play(
                    switch (random.nextInt(5)) {
                        case 0 -> "topics baz=" + (4 + random.nextInt(3));
                        case 1 -> "topics bar=" + (random.nextBoolean() ? "-" : "6");
                        case 2 -> "leave m" + (1 + random.nextInt(step));
                        default -> "join m" + step + " topics=foo,bar,baz";
                    });
            group.assign();
            group.storeWeightsOf(RandomPlans.of(group.layout(), random));
        }
    }

    @Property(tries = 40)
    void anyZonesAndSubscriptions_leaveEachPartitionOneOwner(@ForAll long seed) {
        Random random = new Random(seed);
        String racks = random.ints(24, 0, 3).mapToObj(zone -> "z" + zone).collect(Collectors.joining(","));
        PlannedGroup group = new PlannedGroup("foo=24@" + racks + " bar=7 baz=2");
        group.play("join m0 topics=foo");
        for (int step = 1; step < 20; step++) {
            group.storeWeightsOf(RandomPlans.of(group.layout(), random));
            String member = "m" + (1 + random.nextInt(8));
            String topics = SUBSCRIPTIONS.get(random.nextInt(SUBSCRIPTIONS.size()));
            group.play(
                    random.nextInt(4) == 0
                            ? "leave " + member
                            : "join " + member + " topics=" + topics + " rack=z" + random.nextInt(4));
            group.assign();
            assertThat(group.owners()).isNotEmpty();
        }
    }

    private static int partitions(PlannedGroup group, UnitId unit) {
        return group.story().group().topicBasis().get(unit.key()).partitions();
    }

    @Property(tries = 20)
    void restarts_inThreeZones_keepTheLoadEven_andPartitionsInTheirZone(@ForAll long seed) {
        Random random = new Random(seed);
        String racks =
                IntStream.range(0, 60).mapToObj(number -> "z" + number % 3).collect(Collectors.joining(","));
        PlannedGroup group = new PlannedGroup("foo=60@" + racks);
        group.play("join m0 topics=foo rack=z0");
        String weights = random.ints(60, 70, 130).mapToObj(String::valueOf).collect(Collectors.joining(","));
        group.play("balance weights=foo:" + weights);
        for (int member = 1; member < 18; member++) {
            if (member >= 6) {
                group.play("leave m" + (member - 6));
                group.assign();
            }
            group.play("join m" + member + " topics=foo rack=z" + member % 6 / 2);
            if (member >= 5) {
                Layout layout = group.layout();
                assertThat(IntStream.range(0, 60)
                                .filter(unit -> !layout.fit()
                                        .prefers(unit, layout.units().get(unit).owner())))
                        .as("partitions in another zone")
                        .hasSizeLessThanOrEqualTo(6);
                layout.members()
                        .forEach(each -> assertThat(group.countOf(each.id())).isBetween(7, 14));
            }
        }
    }
}
