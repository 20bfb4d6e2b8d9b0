package io.muster.core.load;

import static io.muster.core.load.SimulatedAutoscaler.byLag;
import static io.muster.core.load.SimulatedAutoscaler.byMembersNeeded;
import static io.muster.core.load.SimulatedAutoscaler.byRecipe;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.load.LoadAdvice.Verdict;
import io.muster.core.value.load.LoadWeights;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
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
    void workload_costsLessThanWithTheDefaultThresholdOfLag(ScaledWorkload workload) {
        SimulatedAutoscaler alone = byMembersNeeded(workload.group(1)).until(WAVE_SECONDS);
        SimulatedAutoscaler recipe = byRecipe(workload.group(1)).until(WAVE_SECONDS);
        List<SimulatedAutoscaler> ofLag = IntStream.of(10, 25, 50, 100, 200, 500, 1_000)
                .mapToObj(threshold -> byLag(workload.group(1), threshold).until(WAVE_SECONDS))
                .toList();
        SimulatedAutoscaler tuned = Collections.min(
                ofLag,
                Comparator.comparingInt((SimulatedAutoscaler each) -> Math.max(each.group.p99(), recipe.group.p99()))
                        .thenComparingInt(SimulatedAutoscaler::memberMinutes));
        System.out.printf("| %s | %s | %s | %s | %s |%n", workload, alone, recipe, tuned, ofLag.get(0));

        assertThat(List.of(alone, recipe)).allSatisfy(each -> {
            assertThat(each.memberMinutes()).isLessThan(ofLag.get(0).memberMinutes());
            assertThat(each.group.p99()).isLessThan(2 * ofLag.get(0).group.p99() + 30);
        });
    }

    @Test
    void costlierRecords_raiseItUntilTheLagIsGone() {
        SimulatedAutoscaler scaler =
                byMembersNeeded(ScaledWorkload.COSTLIER_RECORDS.group(1)).until(660);

        assertThat(scaler.size()).isEqualTo(4);
        assertThat(scaler.group.delay()).isLessThanOrEqualTo(2);
    }

    @Test
    void cheaperRecords_lowerItAgain() {
        SimulatedAutoscaler scaler =
                byMembersNeeded(ScaledWorkload.COSTLIER_RECORDS.group(1)).until(660);

        Arrays.fill(scaler.group.costs, 0.5);

        assertThat(scaler.until(WAVE_SECONDS).size()).isEqualTo(1);
    }

    @Test
    void membersThatAddNoThroughput_areTakenBack() {
        SimulatedAutoscaler scaler =
                byMembersNeeded(ScaledWorkload.RATE_LIMIT.group(1)).until(450);
        assertThat(scaler.group.advice.verdict()).isEqualTo(Verdict.CAPPED);
        assertThat(scaler.group.advice.membersNeeded().orElseThrow()).isLessThan(scaler.size() - 1);

        assertThat(scaler.until(960).size()).isLessThanOrEqualTo(4);
    }

    @Test
    void groupThatWasNeverBehind_shrinks_andSeldomTriesAFailedSizeAgain() {
        SimulatedAutoscaler scaler =
                byMembersNeeded(ScaledWorkload.OVERSIZED.group(1)).until(24 * 3_600);

        assertThat(scaler.size()).isEqualTo(4);
        assertThat(IntStream.range(1, scaler.sizes.size())
                        .filter(at -> scaler.sizes.get(at) < 3 && scaler.sizes.get(at - 1) >= 3))
                .hasSizeBetween(1, 4);
    }

    @Test
    void retryTopic_neverRaisesIt() {
        SimulatedLoad group = ScaledWorkload.RETRY_TOPIC.group(1);
        group.traffic = second -> second % 1_200 < 600 ? 1 : 5;

        assertThat(byMembersNeeded(group).until(WAVE_SECONDS).size()).isEqualTo(1);
        assertThat(group.mostNeeded).isEqualTo(3);
    }

    @Test
    void newLeader_beginsWithThePresentSize() {
        SimulatedAutoscaler scaler =
                byMembersNeeded(ScaledWorkload.WAVE.group(1)).until(1_500);

        scaler.group.changeLeader();

        assertThat(scaler.group.run(30).advice.membersNeeded()).hasValue(scaler.size());
    }

    @Test
    void membersThatWarmUp_areNotTakenBack() {
        SimulatedLoad group = ScaledWorkload.OVERSIZED.group(1).scaleRates(2);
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
        SimulatedAutoscaler scaler =
                byMembersNeeded(ScaledWorkload.OVERSIZED.group(1)).until(pausedAt);
        int size = scaler.size();

        Arrays.stream(scaler.group.logs).forEach(log -> log.readFrom = Integer.MAX_VALUE);

        assertThat(scaler.until(pausedAt + 900).size()).isEqualTo(size);
    }

    @Test
    void stuckPartition_endsATrial() {
        SimulatedLoad group = ScaledWorkload.OVERSIZED.group(1).run(200);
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
        SimulatedLoad group = new SimulatedLoad(1, 12, 2);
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
        SimulatedLoad group = ScaledWorkload.OVERSIZED.group(1).scaleRates(0.5);
        group.balances = false;
        group.capacities[0] = 5;

        byMembersNeeded(group).until(2 * WAVE_SECONDS);

        assertThat(group.verdicts).contains(Verdict.MOVE);
        assertThat(group.p99()).isLessThan(300);
    }
}
