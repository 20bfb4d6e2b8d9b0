package io.muster.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.admin.explain.Explanations;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupExplanation;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.session.BrokerOffsets.Position;
import io.muster.session.BrokerOffsets.Reading;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One member reads six partitions, in virtual time and at the defaults. */
class MemberProgressTest {
    private static final int PARTITIONS = 6;
    private static final long NEVER = -1;
    private static final String[] WARNINGS = {"STUCK", "FALLING_BEHIND", "LAGGING"};

    private final Random random = new Random(1);
    private final long[] end = new long[PARTITIONS];
    private final long[] committed = new long[PARTITIONS];
    private final List<long[]> pastEnds = new ArrayList<>();
    private int second;
    private int poisoned = -1;
    private IntToDoubleFunction rate = partition -> 0;
    private LagHistory history = newLeader();
    private GroupLagResponse lag = GroupLagResponse.getDefaultInstance();

    @ParameterizedTest
    @CsvSource({"30,10", "60,10", "600,10", "60,0.02", "180,0.02", "600,0.02", "600,0.003"})
    void retryTopic_getsNoWarning(int delaySeconds, double meanRate) {
        rate = partition -> meanRate * wave();
        run(2 * delaySeconds, delaying(delaySeconds));

        assertThat(run(10_000, delaying(delaySeconds))).doesNotContain(WARNINGS);
    }

    @Test
    void retryTopic_underANewLeader_getsNoWarning_untilARecordIsPoison() {
        rate = partition -> 1 + second / 100.0;
        run(700, delaying(600));
        history = newLeader();
        assertThat(run(1_200, delaying(600))).doesNotContain(WARNINGS);

        poisoned = 0;
        assertThat(run(100, delaying(600))).contains("STUCK");
    }

    @Test
    void sink_thatFlushesBySize_getsNoWarning_untilItHangs() {
        rate = partition -> (10 + 3 * partition) * wave();
        Runnable sink = committing(each -> end[each] / 2_000 * 2_000);
        run(600, sink);

        assertThat(run(10_000, sink)).doesNotContain(WARNINGS);
        assertThat(run(600, () -> {})).contains("STUCK");
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 300, 900})
    void batchesOfAProducer_getAWarning_onlyIfTheyPileUp(int periodSeconds) {
        rate = partition -> second % periodSeconds == 10 ? 9.5 * periodSeconds : 0;
        assertThat(run(9_000, inTurn(60))).doesNotContain(WARNINGS);

        assertThat(run(600 + 3 * periodSeconds, sideBySide(7))).contains("FALLING_BEHIND");
    }

    @Test
    void backlog_thatIsReadInTurn_isCatchingUp_untilTheMemberHangs() {
        Arrays.fill(end, 3_000);

        assertThat(run(400, inTurn(20))).contains("CATCHING_UP").doesNotContain(WARNINGS);
        assertThat(lag.getCatchUpMillis()).isEqualTo(500_000);
        assertThat(run(60, () -> {})).contains("STUCK");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 20})
    void pausedPartition_isStuck_whetherOrNotTheOthersKeepUp(int readRate) {
        rate = partition -> 10;
        run(300, sideBySide(readRate));
        poisoned = 0;

        assertThat(run(70, sideBySide(readRate))).contains("STUCK");
    }

    @Test
    void poisonRecord_thatWasSkipped_doesNotExcuseTheNext() {
        rate = partition -> 10;
        for (int incident = 0; incident < 3; incident++) {
            poisoned = -1;
            run(30, delaying(0));
            poisoned = 0;
            assertThat(run(70, delaying(0))).contains("STUCK");
            run(300, delaying(0));
        }
    }

    @Test
    void slightOverload_fallsBehind_onceRecordsAreLate() {
        rate = partition -> 102;

        assertThat(run(3_200, sideBySide(100))).contains("FALLING_BEHIND");
    }

    @Test
    void partitionsWithoutACommit_areEstimated_fromTheSecondSampleOfAReplay() {
        Arrays.fill(end, 500);
        Arrays.fill(committed, NEVER);
        assertThat(run(10, inTurn(10))).contains("UNCOUNTED_LAG");
        assertThat(lag.getUncountedRecords()).isEqualTo(2_500);

        while (second < 250) {
            assertThat(run(10, inTurn(10))).doesNotContain(WARNINGS);
            assertThat(lag.getTotalLag()).isEqualTo(3_000 - 10 * second);
            assertThat(lag.getUncountedRecords()).isZero();
        }
        assertThat(lag.getEstimatedLag()).isEqualTo(500);
        assertThat(lag.getPartitions(5).hasCommittedOffset()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"9900,20", "0,200"})
    void oldRecords_thatTheGroupNeverReads_areNoLastingLag(int firstCommit, int seconds) {
        Arrays.fill(end, 10_000);
        Arrays.fill(committed, NEVER);
        committed[0] = firstCommit;
        rate = partition -> partition == 0 ? 10 : 0;

        run(seconds, () -> committed[0] = Math.min(end[0], committed[0] + 100));

        assertThat(lag.getTotalLag()).isZero();
        assertThat(lag.getUncountedRecords()).isEqualTo(50_000);
    }

    private double wave() {
        return 1 + 0.6 * Math.sin(second / 300.0);
    }

    private Runnable delaying(int seconds) {
        return committing(each -> second > seconds ? pastEnds.get(second - seconds - 1)[each] : 0);
    }

    private Runnable sideBySide(int perPartition) {
        return committing(each -> Math.min(end[each], committed[each] + perPartition));
    }

    private Runnable committing(IntToLongFunction offset) {
        return () -> Arrays.setAll(committed, each -> each == poisoned ? committed[each] : offset.applyAsLong(each));
    }

    private Runnable inTurn(int perSecond) {
        return () -> IntStream.range(0, PARTITIONS)
                .filter(each -> committed[each] < end[each])
                .findFirst()
                .ifPresent(each -> committed[each] = Math.min(end[each], Math.max(0, committed[each]) + perSecond));
    }

    /** The kinds of all findings in this time. The member acts once a second. */
    private Set<String> run(int seconds, Runnable member) {
        Set<String> kinds = new TreeSet<>();
        for (int step = 0; step < seconds; step++) {
            Arrays.setAll(end, each -> end[each] + (long) (rate.applyAsDouble(each) + random.nextDouble()));
            pastEnds.add(end.clone());
            second++;
            member.run();
            if (second % 10 == 0) {
                sample();
                Explanations.withLag(GroupExplanation.getDefaultInstance(), lag)
                        .getFindingsList()
                        .forEach(finding -> kinds.add(finding.getKind()));
            }
        }
        return kinds;
    }

    private void sample() {
        GroupDetails.Builder group = GroupDetails.newBuilder();
        GroupDetails.Partitions.Builder held = group.addMembersBuilder()
                .setMemberId("a")
                .getCurrentBuilder()
                .addPartitionsBuilder()
                .setTopic("t");
        List<Position> positions = new ArrayList<>();
        for (int each = 0; each < PARTITIONS; each++) {
            held.addPartitions(each);
            OptionalLong commit = committed[each] == NEVER ? OptionalLong.empty() : OptionalLong.of(committed[each]);
            OptionalLong last = OptionalLong.of(end[each]);
            positions.add(new Position("t", each, commit, OptionalLong.of(0), last, last));
        }
        lag = history.add(
                "g",
                new Reading(positions, Optional.empty()),
                new PartitionOwners(group.build(), List.of()),
                0,
                OffsetChanges.NONE);
    }

    private LagHistory newLeader() {
        return new LagHistory(SamplerSetup.OFF, () -> Instant.ofEpochSecond(1_000_000L + second));
    }
}
