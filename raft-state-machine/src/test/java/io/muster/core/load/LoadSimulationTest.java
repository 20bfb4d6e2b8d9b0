package io.muster.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.load.LoadAdvice.Verdict;
import io.muster.core.load.SimulatedMember.Kind;
import io.muster.core.value.load.UnitId;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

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

    static LongStream seeds() {
        long from = Long.getLong("load.from", 0);
        return LongStream.range(from, from + Integer.getInteger("load.runs", 40));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void randomGroup_endsItsMoves_andIsNoWorseOffThanWithoutThem(long seed) {
        SimulatedLoad balanced = RandomLoads.any(seed).afterEvents().run(90 * MINUTE);
        RandomLoads twin = RandomLoads.any(seed);
        twin.group.isSampled = false;
        SimulatedLoad unmoved = twin.afterEvents().run(90 * MINUTE);

        assertThat(balanced.lastMove()).as("last move of %s", balanced).isLessThan(balanced.now - 15 * MINUTE);
        // A move that was a guess costs its hand-over, and the minutes until it is taken back.
        assertThat(balanced.meanDelay()).as("mean delay of %s", balanced).isLessThan(1.05 * unmoved.meanDelay() + 3);
        assertThat((double) balanced.delay()).as("last delay of %s", balanced).isLessThan(1.05 * unmoved.delay() + 30);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void healthyGroup_getsNoWarning_noMove_andNoAdviceToGrow(long seed) {
        RandomLoads drawn = RandomLoads.healthy(seed);
        drawn.group.explains = true;

        SimulatedLoad group = drawn.afterEvents().run(10 * MINUTE);

        assertThat(group.warnings).as("warnings of %s", group).isEmpty();
        assertThat(group.writes).as("plans of %s", group).isZero();
        assertThat(group.mostNeeded).as("members needed by %s", group).isLessThanOrEqualTo(group.members.size());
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
        assertThat(group.advice.membersNeeded()).isEmpty();

        group.busy(1.2).run(10 * MINUTE);

        assertThat(group.advice.verdict()).isEqualTo(Verdict.BUSY);
        assertThat(group.moveTimes).isEmpty();
        // Only two partitions of 15 records a second fit into 80% of a member.
        assertThat(group.advice.membersNeeded()).hasValue(12);
        group.busy(0.3).run(2 * HOUR);
        assertThat(group.advice.membersNeeded()).hasValue(3);
    }

    @Test
    void backlogWithoutArrivals_keepsTheMembersThatWorkOnIt() {
        SimulatedLoad group = Client.LIBRDKAFKA.group().busy(0.01).run(MINUTE);

        IntStream.range(0, 24).forEach(each -> group.burst(each, 100_000));
        group.run(HOUR);

        assertThat(group.advice.membersNeeded()).hasValue(6);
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
    void thousandMembersOfWhichATenthAreSlow_areRelievedWithinThreeMinutes() {
        SimulatedLoad group = new SimulatedLoad(1, 10_000, 1_000);
        Arrays.fill(group.rates, 1);
        Arrays.fill(group.capacities, 0, 100, 50.0 / 3);

        group.busy(0.7).run(3 * MINUTE);

        assertThat(group.busiest()).isLessThan(0.95);
    }
}
