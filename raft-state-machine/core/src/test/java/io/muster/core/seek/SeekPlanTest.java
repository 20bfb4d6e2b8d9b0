package io.muster.core.seek;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.core.value.steering.PrecedingRecords;
import io.muster.core.value.steering.SeekGuard;
import io.muster.core.value.steering.SeekPosition;
import io.muster.core.value.steering.SeekRequest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Skips in a log that has the offsets 5 to 100. */
class SeekPlanTest {
    @ParameterizedTest
    @CsvSource({"10, 10", "2, 5", "99, 99"})
    void skip_ofTheNextRecord_dropsOnlyThatOne(long committed, long offset) {
        SeekPlan plan = skip(committed, offset, false);

        assertThat(plan.action()).isEqualTo(SeekPlan.Action.MOVE);
        assertThat(plan.moves()).containsExactly(new OffsetMove("t", 0, committed, offset + 1));
        assertThat(plan.text()).endsWith("and no other.");
    }

    @ParameterizedTest
    @CsvSource({"2, 4, false, its log starts at 5", "10, 10, true, it is a transaction marker"})
    void skip_ofAnOffsetWithoutARecord_isRefused(long committed, long offset, boolean absent, String reason) {
        SeekPlan plan = skip(committed, offset, absent);

        assertThat(plan.action()).isEqualTo(SeekPlan.Action.REFUSE);
        assertThat(plan.text()).contains(reason);
    }

    @Test
    void skip_whoseCountAQuotaHasEnded_namesIt_andCountsTheRestAsRecords() {
        SeekPlan plan = skip(10, 50, new PrecedingRecords(8, 2, 30, false, true));

        assertThat(plan.action()).isEqualTo(SeekPlan.Action.ASK);
        assertThat(plan.text()).contains("could not check 30 offsets", "quota", "--drop-preceding 38");
    }

    private static SeekPlan skip(long committed, long offset, boolean absent) {
        return skip(committed, offset, new PrecedingRecords(0, 0, 0, absent));
    }

    private static SeekPlan skip(long committed, long offset, PrecedingRecords preceding) {
        SeekPosition position = new SeekPosition(SeekPosition.Kind.SKIP, offset);
        PartitionOffsets log =
                new PartitionOffsets("t", 0, committed, 5, 100, PartitionOffsets.NONE, PartitionOffsets.NONE);
        return SeekPlan.of(
                new SeekRequest("s", Partitions.of("t", 0), position, false, "ops", "", SeekGuard.NONE, 0),
                new BrokerOutcome.OffsetsRead(List.of(log), Optional.of(preceding)));
    }
}
