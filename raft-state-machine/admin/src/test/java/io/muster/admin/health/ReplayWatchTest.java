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
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One member reads six partitions, in virtual time and at the defaults. */
class ReplayWatchTest {
    private static final int PARTITIONS = 6;
    private static final long NEVER = -1;
    private static final String[] WARNINGS = {"STUCK", "FALLING_BEHIND", "LAGGING"};

    private final Random random = new Random(1);
    private final long[] end = new long[PARTITIONS];
    private final long[] committed = new long[PARTITIONS];

    private int second;

    private IntToDoubleFunction rate = partition -> 0;
    private final LagHistory history =
            new LagHistory(SamplerSetup.OFF, () -> Instant.ofEpochSecond(1_000_000L + second));
    private GroupLagResponse lag = GroupLagResponse.getDefaultInstance();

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
                LeaderFacts.NONE);
    }
}
