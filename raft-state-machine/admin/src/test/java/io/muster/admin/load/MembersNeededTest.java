package io.muster.admin.load;

import static io.muster.admin.load.SimulatedAutoscaler.byLag;
import static io.muster.admin.load.SimulatedAutoscaler.byMembersNeeded;
import static io.muster.admin.load.SimulatedAutoscaler.byRecipe;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.admin.load.LoadAdvice.Verdict;
import io.muster.core.load.Layout;
import io.muster.core.value.load.LoadWeights;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An autoscaler follows the members needed, in virtual time. */
class MembersNeededTest {
    private static final int WAVE_SECONDS = 49 * 60;

    /** Prints a row of the table in load-balancing.md. */
    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void workload_costsLessThanWithTheDefaultThresholdOfLag(ScaledWorkload workload) {
        SimulatedAutoscaler alone =
                byMembersNeeded(workload.group(1).withTrials(true)).until(WAVE_SECONDS);
        SimulatedAutoscaler recipe =
                byRecipe(workload.group(1).withTrials(true)).until(WAVE_SECONDS);
        List<SimulatedAutoscaler> ofLag = IntStream.of(10, 25, 50, 100, 200, 500, 1_000)
                .mapToObj(threshold -> byLag(workload.group(1), threshold).until(WAVE_SECONDS))
                .toList();
        SimulatedAutoscaler tuned = Collections.min(
                ofLag,
                Comparator.comparingInt((SimulatedAutoscaler each) -> Math.max(each.group.p99(), recipe.group.p99()))
                        .thenComparingInt(SimulatedAutoscaler::memberMinutes));
        SimulatedAutoscaler withoutTrials = byRecipe(workload.group(1)).until(WAVE_SECONDS);
        System.out.printf(
                "| %s | %s | %s | %s | %s | %s |%n", workload, alone, recipe, withoutTrials, tuned, ofLag.get(0));

        assertThat(withoutTrials.group.p99()).isLessThan(2 * ofLag.get(0).group.p99() + 30);
        assertThat(List.of(alone, recipe)).allSatisfy(each -> {
            assertThat(each.memberMinutes()).isLessThan(ofLag.get(0).memberMinutes());
            assertThat(each.group.p99()).isLessThan(2 * ofLag.get(0).group.p99() + 30);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void costlierRecords_raiseItUntilTheLagIsGone(boolean trials) {
        SimulatedAutoscaler scaler = byMembersNeeded(
                        ScaledWorkload.COSTLIER_RECORDS.group(1).withTrials(trials))
                .until(660);

        assertThat(scaler.size()).isEqualTo(4);
        assertThat(scaler.group.delay()).isLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "RATE_LIMIT")
    void workload_withoutTrials_shrinksOnlyByAKnownCapacity(ScaledWorkload workload) {
        SimulatedAutoscaler scaler = byMembersNeeded(workload.group(1)).until(15);

        while (scaler.group.now < 2 * WAVE_SECONDS) {
            int size = scaler.size();
            LoadAdvice advice = scaler.until(scaler.group.now + 15).group.advice;
            if (!advice.isCapacityKnown()) {
                assertThat(advice.membersNeeded().orElseThrow())
                        .as("at %d s", scaler.group.now)
                        .isGreaterThanOrEqualTo(Math.min(size, scaler.size()));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void healthyGroup_withoutTrials_keepsItsSize_throughARollAndANewLeader(boolean surges) {
        SimulatedLoad group = evenGroup(12, 6, 0.8);
        SimulatedAutoscaler scaler = byMembersNeeded(group).until(900);

        group.roll(surges);
        scaler.until(1_800);
        group.changeLeader();

        assertThat(scaler.until(3_600).sizes).containsOnly(6);
        assertThat(group.mostNeeded).isEqualTo(6);
    }

    @ParameterizedTest
    @EnumSource(names = {"EVEN", "LIBRDKAFKA", "JAVA"})
    void busyGroup_withoutTrials_isNotShrunkAfterABurst(SimulatedMember.Kind kind) {
        for (int records : new int[] {100, 300, 1_000, 3_000}) {
            SimulatedLoad group = evenGroup(12, 6, 0.8);
            group.kind = kind;
            group.events.put(300, () -> IntStream.range(0, 12).forEach(each -> group.burst(each, records)));

            assertThat(Collections.min(byMembersNeeded(group).until(3_600).sizes))
                    .as("%d records", records)
                    .isEqualTo(6);
        }
    }

    @Test
    void knownCapacity_withoutTrials_shrinksTheGroup_andIsNotTestedAgain() {
        SimulatedLoad group = ScaledWorkload.OVERSIZED.group(1);
        group.events.put(300, () -> IntStream.range(0, 12).forEach(each -> group.burst(each, 3_000)));

        SimulatedAutoscaler scaler = byMembersNeeded(group).until(8 * 3_600);

        assertThat(scaler.size()).isEqualTo(4);
        assertThat(Collections.min(scaler.sizes)).isEqualTo(4);
    }

    @Test
    void spareMembers_withoutTrials_stay() {
        SimulatedLoad group = evenGroup(3, 5, 0.2).run(600);
        assertThat(group.advice.membersNeeded()).hasValue(5);

        group.leave(0);

        assertThat(group.run(30).advice.membersNeeded()).hasValue(5);
        assertThat(group.run(120).advice.membersNeeded()).hasValue(4);
    }

    @Test
    void membersThatStartOneByOne_countOnceTheyExceedASurge() {
        SimulatedLoad group = evenGroup(12, 1, 0.5).run(20);
        group.join(1);

        for (int size = 3; size <= 6; size++) {
            group.join(size - 1);
            assertThat(group.run(20).advice.membersNeeded()).hasValue(size);
        }
    }

    @Test
    void membersAddedByHand_withoutTrials_countAfterAMinute() {
        SimulatedLoad group = evenGroup(12, 3, 0.5).run(600);

        IntStream.range(3, 6).forEach(group::join);

        assertThat(group.run(80).advice.membersNeeded()).hasValue(6);
    }

    @Test
    void cheaperRecords_lowerItAgain() {
        SimulatedAutoscaler scaler = byMembersNeeded(
                        ScaledWorkload.COSTLIER_RECORDS.group(1).withTrials(true))
                .until(660);

        Arrays.fill(scaler.group.costs, 0.5);

        assertThat(scaler.until(WAVE_SECONDS).size()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void membersThatAddNoThroughput_areTakenBack(boolean trials) {
        SimulatedAutoscaler scaler = byMembersNeeded(
                        ScaledWorkload.RATE_LIMIT.group(1).withTrials(trials))
                .until(450);
        assertThat(scaler.group.advice.verdict()).isEqualTo(Verdict.CAPPED);
        assertThat(scaler.group.advice.membersNeeded().orElseThrow()).isLessThan(scaler.size() - 1);

        assertThat(scaler.until(960).size()).isLessThanOrEqualTo(4);
    }

    @Test
    void groupThatWasNeverBehind_shrinks_andSeldomTriesAFailedSizeAgain() {
        SimulatedAutoscaler scaler = byMembersNeeded(
                        ScaledWorkload.OVERSIZED.group(1).withTrials(true))
                .until(24 * 3_600);

        assertThat(scaler.size()).isEqualTo(4);
        assertThat(IntStream.range(1, scaler.sizes.size())
                        .filter(at -> scaler.sizes.get(at) < 3 && scaler.sizes.get(at - 1) >= 3))
                .hasSizeBetween(1, 4);
    }

    @Test
    void retryTopic_neverRaisesIt() {
        SimulatedLoad group = ScaledWorkload.RETRY_TOPIC.group(1).withTrials(true);
        group.traffic = second -> second % 1_200 < 600 ? 1 : 5;

        assertThat(byMembersNeeded(group).until(WAVE_SECONDS).size()).isEqualTo(1);
        assertThat(group.mostNeeded).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newLeader_beginsWithThePresentSize(boolean trials) {
        SimulatedAutoscaler scaler =
                byMembersNeeded(ScaledWorkload.WAVE.group(1).withTrials(trials)).until(1_500);

        scaler.group.changeLeader();

        assertThat(scaler.group.run(30).advice.membersNeeded()).hasValue(scaler.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void membersThatWarmUp_areNotTakenBack(boolean trials) {
        SimulatedLoad group =
                ScaledWorkload.OVERSIZED.group(1).withTrials(trials).scaleRates(2);
        IntStream.range(0, 8).forEach(each -> group.leave(0));
        group.warmUpSeconds = 600;

        SimulatedAutoscaler scaler = byMembersNeeded(group).until(1_000);

        assertThat(scaler.sizes).isSorted();
        assertThat(scaler.size()).isGreaterThan(6);
        assertThat(group.verdicts).doesNotContain(Verdict.CAPPED);
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 2_000})
    void pause_keepsTheSize_withOrWithoutACapacity(int pausedAt) {
        SimulatedAutoscaler scaler = byMembersNeeded(
                        ScaledWorkload.OVERSIZED.group(1).withTrials(true))
                .until(pausedAt);
        int size = scaler.size();

        Arrays.stream(scaler.group.logs).forEach(log -> log.readFrom = Integer.MAX_VALUE);

        assertThat(scaler.until(pausedAt + 900).size()).isEqualTo(size);
    }

    @Test
    void stuckPartition_endsATrial() {
        SimulatedLoad group = ScaledWorkload.OVERSIZED.group(1).withTrials(true).run(200);
        assertThat(group.advice.membersNeeded()).hasValue(8);

        group.costs[0] = Double.POSITIVE_INFINITY;

        assertThat(group.run(400).advice.membersNeeded()).hasValue(12);
    }

    @Test
    void groupWhoseTasksAreNotKnown_hasNone() {
        Layout unknown = new Layout(List.of(), List.of(), Layout.Fit.ANY, "the group's topics are not ready");

        assertThat(new LoadTracker(10_000)
                        .onSample(0, unknown, id -> Optional.empty(), LoadWeights.NONE)
                        .membersNeeded())
                .isEmpty();
    }

    @Test
    void javaGroupWithSlowPolls_thatFallsBehindDuringATrial_grows() {
        SimulatedLoad group = new SimulatedLoad(1, 12, 2).withTrials(true);
        group.kind = SimulatedMember.Kind.JAVA;
        Arrays.fill(group.capacities, 5);
        Arrays.fill(group.rates, 0.5);
        SimulatedAutoscaler scaler = byMembersNeeded(group).until(120);
        assertThat(group.advice.membersNeeded()).hasValue(1);

        group.scaleRates(2.6);

        assertThat(scaler.until(420).size()).isGreaterThanOrEqualTo(4);
        assertThat(scaler.sizes).isSorted();
    }

    @Test
    void movesThatAreOnlyAdvised_doNotKeepAnOverloadedGroupSmall() {
        SimulatedLoad group = ScaledWorkload.OVERSIZED.group(1).withTrials(true).scaleRates(0.5);
        group.balances = false;
        group.capacities[0] = 5;

        byMembersNeeded(group).until(2 * WAVE_SECONDS);

        assertThat(group.verdicts).contains(Verdict.MOVE);
        assertThat(group.p99()).isLessThan(300);
    }

    private static SimulatedLoad evenGroup(int partitions, int members, double busy) {
        SimulatedLoad group = new SimulatedLoad(1, partitions, members);
        group.kind = SimulatedMember.Kind.LIBRDKAFKA;
        Arrays.fill(group.rates, 1);
        return group.busy(busy);
    }
}
