package io.muster.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What an autoscaler is told of a group that commits each of its partitions three samples late, on purpose. */
class MembersNeededTest {
    private final LoadTracker tracker = new LoadTracker(10_000);
    private long samples = 3;

    @Test
    void membersThatAddNoThroughput_doNotRaiseIt() {
        int needed = run(4, 120).orElseThrow();

        assertThat(needed).isGreaterThan(4);
        assertThat(run(needed, 120)).hasValue(needed);
    }

    @Test
    void groupWithoutUnitsOrWithNewOnes_hasNone() {
        assertThat(run(4, 120)).isPresent();

        assertThat(sample(4, 0)).isEmpty();
        assertThat(sample(4, 120)).isEmpty();
        assertThat(run(4, 120)).isPresent();
    }

    private OptionalInt run(int members, int partitions) {
        IntStream.range(0, 30).forEach(each -> sample(members, partitions));
        return sample(members, partitions);
    }

    private OptionalInt sample(int members, int partitions) {
        Layout layout = new Layout(
                IntStream.range(0, members)
                        .mapToObj(each -> new Layout.Member("m" + each, "m" + each, true))
                        .toList(),
                IntStream.range(0, partitions)
                        .mapToObj(each -> new UnitId("retries", each))
                        .map(id -> new Layout.Unit(id, List.of(id), id.number() % members, true))
                        .toList(),
                Layout.Fit.ANY,
                "");
        samples++;
        OffsetSample offsets = new OffsetSample(100 * (samples - 3), 100 * samples, false);
        return tracker.onSample(10_000 * samples, layout, id -> Optional.of(offsets), LoadWeights.NONE)
                .membersNeeded();
    }
}
