package io.muster.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.Cost;
import io.muster.core.load.Layout;
import io.muster.core.load.WeightedPlacement;
import io.muster.core.value.CoordinatorConfig.LoadBalancing;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the stories {@code load-*.txt} do not show. */
class LoadPlansTest {
    private static final String WEIGHTS = "balance weights=foo:100";

    @Test
    void nodesDefault_applies_unlessTheGroupSaysOtherwise() {
        ConsumerStoryScript script = new ConsumerStoryScript();
        script.story().loadBalancing(new LoadBalancing(true, false, true));
        script.play("> topics foo=2\n> join m1 topics=foo");

        assertThat(script.play("> " + WEIGHTS)).contains("BalanceLoad: done");
        assertThat(script.play("> config consumer.load.balancing.enable=false\n> " + WEIGHTS))
                .contains("plan: none", "not assigned by load");
    }

    @Test
    void nodesDefault_turnedOff_forgetsThePlanAtTheNextRebalance() {
        ConsumerStoryScript script = new ConsumerStoryScript();
        script.story().loadBalancing(new LoadBalancing(true, false, true));
        script.play("> topics foo=4\n> join m1 topics=foo\n> balance weights=foo:370,10,10,10");

        script.story().loadBalancing(new LoadBalancing(false, false, true));
        script.play("> join m2 topics=foo");

        assertThat(script.story().group().loadPlan()).isEqualTo(LoadPlan.NONE);
        assertThat(ConsumerGroup.of(script.story().group()).members().all())
                .allMatch(member -> member.target().size() == 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "streams"})
    void config_onANodeWithoutSampler_isRefused(String type) {
        ConsumerStoryScript script = new ConsumerStoryScript();
        script.story().loadBalancing(new LoadBalancing(false, false, false));

        assertThat(script.play("> config " + type + ".load.balancing.enable=true"))
                .contains("INVALID_CONFIG", "health.enabled");
        assertThat(script.play("> config " + type + ".load.balancing.enable=false"))
                .contains("AlterConfigs: done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "streams"})
    void target_isAPercentageFromTenOn(String type) {
        ConsumerStoryScript script = new ConsumerStoryScript();
        String set = "> config " + type + ".load.target.percent=";

        assertThat(script.play(set + "0.8")).contains("INVALID_CONFIG", "Not a number of type INT");
        assertThat(script.play(set + "9")).contains("INVALID_CONFIG", "at least 10");
        assertThat(script.play(set + "101")).contains("INVALID_CONFIG", "range 10 to 100");
        assertThat(script.play(set + "10")).contains("AlterConfigs: done");
        assertThat(script.play(set + "100")).contains("AlterConfigs: done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "streams"})
    void trials_areABoolean(String type) {
        ConsumerStoryScript script = new ConsumerStoryScript();
        String set = "> config " + type + ".load.trials.enable=";

        assertThat(script.play(set + "yes")).contains("INVALID_CONFIG");
        assertThat(script.play(set + "true")).contains("AlterConfigs: done");
    }

    @Test
    void newSubscriber_getsItsShareOfTheTopic() {
        PlannedGroup group = new PlannedGroup("foo=4 qux=4");
        group.play("join m1 topics=foo & join m2 topics=foo", WEIGHTS, "beat m1 topics=foo,qux");

        group.play("beat m2 topics=foo,qux");

        assertThat(group.owners().tailMap(new UnitId("qux", 0)).values())
                .containsExactlyInAnyOrder("m1", "m1", "m2", "m2");
    }

    @Test
    void newcomer_ofASmallTopic_getsItsShare() {
        PlannedGroup group = new PlannedGroup("foo=40 bar=4");
        group.play("join m1 topics=foo & join m2 topics=bar", WEIGHTS);

        group.play("join m3 topics=bar");

        assertThat(group.countOf("m3")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"uniform", "range"})
    void drainedMember_getsNothing_andThenItsShare(String assignor) {
        PlannedGroup group = new PlannedGroup("foo=6 bar=6");
        group.play("join m1 topics=foo,bar assignor=" + assignor, WEIGHTS, "join m2 topics=foo,bar");

        group.play("drain m2", "join m3 topics=foo,bar");
        assertThat(List.of(group.countOf("m2"), group.countOf("m3"))).containsExactly(0, 6);

        group.play("undrain m2", "beat m1");
        assertThat(group.countOf("m2")).isEqualTo(4);
    }

    @Test
    void memberThatJoinedAFrozenGroup_getsItsShareByWeight_atTheThaw() {
        PlannedGroup group = new PlannedGroup("foo=4");
        group.play("join m1 topics=foo", "balance weights=foo:200,100,50,50", "freeze 60000", "join m2 topics=foo");
        assertThat(group.countOf("m2")).isZero();

        group.play("thaw", "beat m1");

        assertThat(group.owners().values()).containsExactly("m2", "m1", "m1", "m1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "freeze 60000;thaw",
                "drain m2 & undrain m2",
                "topics foo=2@a,b",
                "topics foo3=1;matches foo.* foo,foo3"
            })
    void rebalance_inWhichNobodyGainsAnOldTopic_keepsTheArrangement(String steps) {
        PlannedGroup group = new PlannedGroup("foo=2 bar=2");
        group.play("join m1 topics=foo regex=foo.* & join m2 topics=bar", WEIGHTS);
        group.play("beat m1 topics=foo,bar & beat m2 topics=foo,bar regex=foo.*");
        group.settle();
        group.play("balance weights=foo:500,100;bar:100,100");
        Map<UnitId, String> before = group.owners();
        assertThat(before.values()).containsExactly("m2", "m2", "m1", "m1");
        int epoch = group.story().group().typed().groupEpoch();

        group.play(steps.split(";", -1));
        group.assign();

        assertThat(group.story().group().typed().assignmentEpoch()).isGreaterThan(epoch);
        assertThat(group.owners()).containsAllEntriesOf(before);
    }

    @Test
    void topicThatADeployAddsDuringAFreeze_isSharedAtTheThaw() {
        PlannedGroup group = new PlannedGroup("foo=2 qux=4");
        group.play("join m1 topics=foo & join m2 topics=foo", WEIGHTS, "freeze 60000");
        group.play("leave m1", "join n1 topics=foo,qux", "leave m2", "join n2 topics=foo,qux");
        assertThat(group.countOf("n2")).isEqualTo(1);

        group.play("thaw", "beat n1");

        assertThat(group.countOf("n2")).isEqualTo(3);
    }

    @Test
    void drainedMember_thatKeptATopicOfItsOwn_getsItsShareOfTheOthersAfterwards() {
        PlannedGroup group = new PlannedGroup("foo=7 bar=1");
        group.play("join m1 topics=foo & join m2 topics=foo,bar", WEIGHTS, "drain m2", "beat m1");
        assertThat(group.countOf("m2")).isEqualTo(1);

        group.play("undrain m2", "beat m1");

        assertThat(group.countOf("m2")).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reassignedReplicas_areFollowedToTheirZones(boolean isFrozen) {
        PlannedGroup group = new PlannedGroup("foo=6@a,b,c,a,b,c");
        group.play("join m1 topics=foo rack=a & join m2 topics=foo rack=b & join m3 topics=foo rack=c");
        group.play("balance weights=foo:150,140,145,50,60,55");

        if (isFrozen) {
            group.play("freeze 60000", "topics foo=6@b,c,a,b,c,a", "beat m1");
            assertThat(group.owners().values()).containsExactly("m1", "m2", "m3", "m1", "m2", "m3");
            group.settle();
            group.play("thaw", "beat m1");
        } else {
            group.play("topics foo=6@b,c,a,b,c,a", "beat m1");
        }

        assertThat(group.owners().values()).containsExactly("m2", "m3", "m1", "m2", "m3", "m1");
    }

    @Test
    void reassignedReplicas_areFollowedOnlyWhereThereIsRoom() {
        PlannedGroup group = new PlannedGroup("foo=6@a,a,a,b,b,b");
        group.play("join m1 topics=foo rack=a & join m2 topics=foo rack=b");
        group.play("balance weights=foo:100,100,80,200,90,10");

        group.play("topics foo=6@a,a,a,a,b,a", "beat m1");

        assertThat(group.owners().values()).containsExactly("m1", "m1", "m1", "m2", "m2", "m1");
    }

    @Test
    void staticMemberThatIsAway_getsPartitionsThatNobodyElseReads() {
        PlannedGroup group = new PlannedGroup("foo=2 bar=2");
        group.play("join m1 topics=foo & join m2 topics=bar i=two", WEIGHTS, "away m2 i=two");

        group.play("topics bar=3", "beat m1");

        assertThat(group.countOf("m2")).isEqualTo(3);
    }

    @Test
    void deletedGroup_forgetsItsPlan() {
        PlannedGroup group = new PlannedGroup("foo=2");
        group.play("join m1 topics=foo", WEIGHTS, "leave m1");
        assertThat(group.story().group().loadPlan().isEmpty()).isFalse();

        group.play("delete", "join m2 topics=foo");

        assertThat(group.story().group().loadPlan()).isEqualTo(LoadPlan.NONE);
    }

    @Test
    void targetByWeight_goesToTheBackground_soonerThanOneByCount() {
        PlannedGroup group = new PlannedGroup("foo=5001");

        assertThat(group.play("join m1 topics=foo")).doesNotContain("ComputeTarget");
        assertThat(group.play(WEIGHTS, "join m2 topics=foo")).contains("ComputeTarget");
    }

    @Test
    void classicMember_holdsMovesBack_onlyUntilTheTargetIsReached() {
        PlannedGroup group = new PlannedGroup("foo=2");

        group.play(
                "config consumer.adopt.classic.enable=true",
                "classic-join c1",
                "time 3000",
                "classic-join c1",
                "classic-join c2",
                "classic-leave c2");
        assertThat(group.layout().obstacle()).isEqualTo("the group is rebalancing");

        group.play("classic-beat c1", "classic-join c1");
        assertThat(group.layout().obstacle()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 1_000})
    void membersThatJoinAtOnce_shareTenThousandPartitionsEvenly_inFewSteps(int count) {
        List<Integer> percents = new Random(1).ints(10_000, 10, 200).boxed().toList();
        LoadWeights weights = new LoadWeights(new TreeMap<>(Map.of("foo", percents)), new TreeMap<>());
        AtomicLong questions = new AtomicLong();
        Layout layout = new Layout(
                IntStream.range(0, count)
                        .mapToObj(number -> new Layout.Member("m" + number, "m" + number, true))
                        .toList(),
                IntStream.range(0, 10_000)
                        .mapToObj(number -> new Layout.Unit(new UnitId("foo", number), List.of(), 0, true))
                        .toList(),
                (unit, member) -> questions.incrementAndGet() > 0,
                "");
        double[] loads = new double[count];

        Cost cost = Cost.of(() -> {
            int[] owners = WeightedPlacement.owners(layout, new LoadPlan(weights, List.of()));
            IntStream.range(0, owners.length).forEach(unit -> loads[owners[unit]] += percents.get(unit));
        });

        double mean = percents.stream().mapToInt(percent -> percent).sum() / (double) count;
        assertThat(IntStream.range(0, count).mapToDouble(member -> loads[member] / mean))
                .allMatch(share -> share > 0.9 && share < 1.1);
        assertThat(questions.get()).isLessThan(100_000);
        assertThat(cost.bytes()).isLessThan(200_000_000);
    }
}
