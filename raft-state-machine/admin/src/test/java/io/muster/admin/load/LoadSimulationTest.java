package io.muster.admin.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.admin.load.LoadAdvice.Verdict;
import io.muster.admin.load.SimulatedMember.Kind;
import io.muster.core.load.Layout;
import io.muster.core.value.load.UnitId;
import io.muster.testing.ManySeeds;
import io.muster.testing.SeedCounts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The planner on groups in virtual time. {@code -Dload.from} and {@code -Dload.runs} choose the seeds of the random groups. */
class LoadSimulationTest {
    private static final int MINUTE = 60;
    private static final int HOUR = 3_600;

    /** How the clients commit at their defaults. */
    enum Client {
        LIBRDKAFKA,
        JAVA,
        STREAMS;

        /** 24 partitions of equal rates on 6 members. */
        SimulatedLoad group() {
            SimulatedLoad group = new SimulatedLoad(1, 24, 6);
            Arrays.fill(group.rates, 1);
            group.kind = this == STREAMS ? Kind.EVEN : Kind.valueOf(name());
            group.commitSeconds = this == STREAMS ? 30 : 5;
            return group;
        }
    }

    /**
     * The seeds of every build must all pass. Among many new ones, a few fail: a restart gives the twin a luckier assignment, or a slight
     * overload shows late.
     */
    private static void checkSeeds(int allowedPerThousand, LongConsumer check) {
        long from = Long.getLong("load.from", 0);
        int runs = Integer.getInteger("load.runs", SeedCounts.of(40));
        List<String> failures = new ArrayList<>();
        for (long seed = from; seed < from + runs; seed++) {
            try {
                check.accept(seed);
            } catch (AssertionError failure) {
                failures.add("seed " + seed + ": " + failure.getMessage().replaceAll("\\s+", " "));
            }
        }
        failures.forEach(System.out::println);
        assertThat(failures).hasSizeLessThanOrEqualTo(runs / 1_000 * allowedPerThousand);
    }

    @Test
    @ManySeeds
    void randomGroup_endsItsMoves_andIsNoWorseOffThanWithoutThem() {
        checkSeeds(45, seed -> {
            SimulatedLoad balanced = RandomLoads.any(seed).afterEvents().run(90 * MINUTE);
            RandomLoads twin = RandomLoads.any(seed);
            twin.group.isSampled = false;
            SimulatedLoad unmoved = twin.afterEvents().run(90 * MINUTE);

            // A move that was a guess costs its hand-over, and the minutes until it is taken back.
            assertThat((double) balanced.delay())
                    .as("last delay of %s", balanced)
                    .isLessThan(1.05 * unmoved.delay() + 30);
            assertThat(balanced.meanDelay())
                    .as("mean delay of %s", balanced)
                    .isLessThan(1.05 * unmoved.meanDelay() + 3);
            assertThat(balanced.lastMove()).as("last move of %s", balanced).isLessThan(balanced.now - 15 * MINUTE);
        });
    }

    @Test
    @ManySeeds
    void healthyGroup_getsNoWarning_noRepair_noMove_andNoAdviceToGrow() {
        checkSeeds(10, seed -> {
            RandomLoads drawn = RandomLoads.healthy(seed);
            drawn.group.explains = true;

            SimulatedLoad group = drawn.afterEvents().run(10 * MINUTE);

            assertThat(group.warnings).as("warnings of %s", group).isEmpty();
            assertThat(group.writes).as("plans of %s", group).isZero();
            assertThat(group.mostNeeded).as("members needed by %s", group).isLessThanOrEqualTo(group.members.size());
        });
    }

    @Test
    @ManySeeds
    void batchesThatTakeVaryingTimes_areNoOverload() {
        checkSeeds(10, seed -> {
            SimulatedLoad group = new SimulatedLoad(seed, 9, 3);
            group.kind = Kind.BATCHES;
            Arrays.setAll(group.rates, each -> each % 3 == 0 ? 2 : 0.7);

            group.run(30 * MINUTE);

            assertThat(group.writes).as("plans").isZero();
            assertThat(group.mostNeeded).as("members needed").isEqualTo(3);
        });
    }

    @Test
    void costlyTopicBesideACheapOne_isSpreadInARollingRestart() {
        SimulatedLoad group = ScaledWorkload.TWO_TOPICS.group(1).run(100);

        group.roll(false);

        assertThat(group.run(3 * MINUTE).p99()).isLessThan(10);
        assertThat(group.writes).isZero();
    }

    @Test
    void costlyTopicBesideACheapOne_isWhatASlowMemberGivesUpInTheEnd() {
        SimulatedLoad group = ScaledWorkload.TWO_TOPICS.group(1).scaleRates(0.7);
        group.capacities[0] /= 3;

        assertThat(group.run(20 * MINUTE).delay()).isLessThanOrEqualTo(2);
    }

    @Test
    void slowMember_givesUpTheFewestPartitions_andTheGroupNeedsNoMore() {
        SimulatedLoad group = new SimulatedLoad(1, 18, 6);
        Arrays.fill(group.rates, 7);
        group.capacities[0] = 15;

        group.run(30 * MINUTE);

        assertThat(group.moveTimes).hasSize(2);
        assertThat(group.mostNeeded).isEqualTo(6);
    }

    @Test
    void storedCapacity_expiresAnHourAfterTheMoves_howeverOldTheLeaderIs() {
        SimulatedLoad group = Client.LIBRDKAFKA.group().busy(0.5).run(2 * HOUR);
        group.capacities[0] /= 3;

        assertThat(group.run(50 * MINUTE).advice.plan().weights().capacities()).hasSize(1);
        assertThat(group.run(20 * MINUTE).advice.plan().weights().capacities()).isEmpty();
    }

    @Test
    void threadForEachPartition_getsOneRound_andTheSlowPartitionIsNamed() {
        SimulatedLoad group = ScaledWorkload.WORKER_THREADS.group(1).run(2 * HOUR);

        assertThat(group.writes).isEqualTo(1);
        assertThat(group.advice.verdict()).isEqualTo(Verdict.DID_NOT_HELP);
        assertThat(group.advice.culprit()).contains(new UnitId("orders", 0));
    }

    @ParameterizedTest
    @EnumSource
    void backlogOfOneMember_withoutArrivals_isSpread(Client client) {
        SimulatedLoad group = client.group().run(MINUTE).scaleRates(0).run(MINUTE);
        IntStream.of(0, 6, 12, 18).forEach(each -> group.burst(each, 15_250));

        assertThat(group.run(10 * MINUTE).delay())
                .as("after half the time that it needs alone")
                .isZero();
    }

    private static SimulatedLoad heat(SimulatedLoad group, int member) {
        Arrays.fill(group.rates, 1);
        IntStream.range(0, group.rates.length)
                .filter(each -> group.owners[each] == member)
                .limit(4)
                .forEach(each -> group.rates[each] = 3);
        return group.busy(0.75);
    }

    @ParameterizedTest
    @EnumSource
    void hotPartitionsThatChange_areSpreadWithinThreeMinutesEachTime(Client client) {
        SimulatedLoad group = client.group();

        for (int member = 0; member < 4; member++) {
            int start = group.now;
            heat(group, member).run(10 * MINUTE);

            assertThat(group.lastMove() - start).isLessThanOrEqualTo(3 * MINUTE);
            assertThat(group.delay()).isLessThanOrEqualTo(2);
        }
    }

    @ParameterizedTest
    @EnumSource
    void slowMember_getsItsShare_andTheGroupThenWritesNothing(Client client) {
        SimulatedLoad group = client.group();
        group.capacities[0] /= 3;

        group.busy(0.7).run(HOUR);

        assertThat(group.lastMove()).isBetween(1, 3 * MINUTE);
        assertThat(group.busiest())
                .as("five partitions on a fast member are the best")
                .isLessThan(1.15 * 0.78);
        assertThat(group.writes).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"4, 2", "6, 3", "9, 3", "12, 6"})
    void slowMemberAmongFewPartitions_isRelieved(int partitions, int members) {
        SimulatedLoad group = new SimulatedLoad(1, partitions, members);
        Arrays.fill(group.rates, 22.0 * members / partitions);
        group.capacities[0] = 15;

        group.run(10 * MINUTE);

        assertThat(group.lastMove()).isBetween(1, 3 * MINUTE);
        assertThat(group.delay()).isLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void slightlySlowMember_isRelievedOnceItsBacklogHasGrownForMinutes(Client client) {
        SimulatedLoad group = client.group().busy(0.6);
        group.rates[0] *= 1.5;
        group.capacities[0] = 31;

        group.run(30 * MINUTE);

        assertThat(group.delay()).isLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void thirdOfTheMembersThatAreALittleTooSlow_areRelieved(Client client) {
        SimulatedLoad group = client.group().busy(0.6);
        Arrays.fill(group.capacities, 0, 2, 25);

        group.run(30 * MINUTE);

        assertThat(group.delay()).isLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void evenButNoisyLoad_movesAndWritesNothing(Client client) {
        SimulatedLoad group = client.group().busy(0.8);
        double mean = group.rates[0];
        Random random = new Random(1);

        while (group.now < HOUR) {
            Arrays.setAll(group.rates, each -> mean * (0.5 + random.nextDouble()));
            group.burst(random.nextInt(24), group.now % (2 * MINUTE) == 0 ? 800 : 0);
            group.run(10);
        }

        assertThat(group.verdicts).contains(Verdict.CATCHES_UP);
        assertThat(group.writes).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void databaseThatSlowsAllMembers_movesNothing(Client client) {
        SimulatedLoad group = client.group();
        Random random = new Random(1);
        Arrays.setAll(group.rates, each -> 0.8 + 0.4 * random.nextDouble());
        group.busy(0.75).run(5 * MINUTE);

        for (double slowdown : new double[] {1.5, 3, 2}) {
            Arrays.fill(group.capacities, 50 / slowdown);
            group.run(7 * MINUTE);
            assertThat(group.advice.verdict()).isEqualTo(Verdict.BUSY);
            Arrays.fill(group.capacities, 50);
            group.run(15 * MINUTE);
        }

        assertThat(group.moveTimes).isEmpty();
    }

    @Test
    void producersThatWriteOnceAMinute_areWeighedByTheirAverage() {
        SimulatedLoad group = heat(Client.LIBRDKAFKA.group(), 0);
        group.writeSeconds = MINUTE;

        group.run(HOUR);

        assertThat(group.busiest()).isLessThan(0.95);
        assertThat(group.lastMove()).isLessThan(15 * MINUTE);
    }

    @Test
    void stuckPartition_isNamed_andNothingMoves() {
        SimulatedLoad group = Client.LIBRDKAFKA.group().busy(0.7);
        group.costs[3] = Double.POSITIVE_INFINITY;

        group.run(HOUR);

        assertThat(group.advice.verdict()).isEqualTo(Verdict.STUCK);
        assertThat(group.advice.culprit()).contains(new UnitId("orders", 3));
        assertThat(group.advice.members().get(3).state()).isEqualTo(LoadAdvice.State.STUCK);
        assertThat(group.moveTimes).isEmpty();
    }

    @Test
    void partitionThatIsTooMuchForAnyMember_staysAndIsNamed_andItsNeighboursAreRescued() {
        SimulatedLoad group = Client.LIBRDKAFKA.group();
        group.rates[0] = 12;

        group.busy(0.7).run(HOUR);

        assertThat(group.advice.verdict()).isEqualTo(Verdict.TOO_HOT);
        assertThat(group.advice.culprit()).contains(new UnitId("orders", 0));
        assertThat(group.owners[0]).isZero();
        assertThat(IntStream.range(1, 24).map(group::delay)).allMatch(delay -> delay <= 2);
    }

    @Test
    void groupThatIsBusyThroughout_movesNothing_andSaysHowManyMembersItNeeds() {
        SimulatedLoad group = Client.LIBRDKAFKA.group().busy(0.5).run(5 * MINUTE);
        assertThat(group.advice.isCapacityKnown()).isFalse();

        group.busy(1.2).run(10 * MINUTE);

        assertThat(group.advice.verdict()).isEqualTo(Verdict.BUSY);
        assertThat(group.moveTimes).isEmpty();
        // Each partition gets 15 records a second, and a sixth of the last ten minutes is to be worked off in 90 s.
        assertThat(group.advice.membersNeeded().orElseThrow()).isBetween(15, 16);
        group.busy(0.3).run(2 * HOUR);
        assertThat(group.advice.membersNeeded()).hasValue(3);
    }

    @Test
    void backlogOfHours_withoutArrivals_needsAMemberForEachPartition() {
        SimulatedLoad group = Client.LIBRDKAFKA.group().busy(0.01).run(MINUTE);

        IntStream.range(0, 24).forEach(each -> group.burst(each, 100_000));
        group.run(HOUR);

        assertThat(group.advice.membersNeeded()).hasValue(24);
    }

    @Test
    void movesToMembersThatHadNoRoom_areTakenBack_andNotRepeated() {
        SimulatedLoad group = Client.LIBRDKAFKA.group().busy(0.7);
        Arrays.fill(group.capacities, 36);
        group.rates[0] *= 1.2;
        group.capacities[0] = 32;
        double before = group.busiest();

        group.run(2 * HOUR);

        assertThat(group.moveTimes).isNotEmpty();
        assertThat(group.lastMove()).isLessThan(30 * MINUTE);
        assertThat(group.busiest()).isLessThanOrEqualTo(before);
    }

    @Test
    void partitionsThatPreferTheirOwnerOrHaveNoCommit_stay() {
        SimulatedLoad group = heat(Client.LIBRDKAFKA.group(), 0);
        group.forgetCommit(0);
        group.fit = new Layout.Fit() {
            @Override
            public boolean allows(int unit, int member) {
                return member != 1 || unit % 6 == 1;
            }

            @Override
            public boolean prefers(int unit, int member) {
                return unit == 6 && member == 0;
            }
        };

        group.run(10 * MINUTE);

        assertThat(group.moveTimes).isNotEmpty();
        assertThat(List.of(group.owners[0], group.owners[6])).containsOnly(0);
        assertThat(IntStream.range(0, 24).filter(each -> group.owners[each] == 1))
                .allMatch(each -> each % 6 == 1);
    }

    @Test
    void newLeaderAndReplacedMembers_keepTheLoadSpread() {
        SimulatedLoad group = heat(Client.LIBRDKAFKA.group(), 0).run(5 * MINUTE);
        int planned = group.moveTimes.size();

        group.changeLeader();
        for (int member = 0; member < 6; member++) {
            group.replace(false, 0);
            group.run(MINUTE);
            assertThat(group.busiest()).isLessThan(0.95);
        }

        assertThat(group.moveTimes).hasSize(planned);
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void thousandMembersOfWhichATenthAreSlow_areRelievedWithinThreeMinutes() {
        SimulatedLoad group = new SimulatedLoad(1, 10_000, 1_000);
        Arrays.fill(group.rates, 1);
        Arrays.fill(group.capacities, 0, 100, 50.0 / 3);

        group.busy(0.7).run(3 * MINUTE);

        assertThat(group.busiest()).isLessThan(0.95);
    }
}
