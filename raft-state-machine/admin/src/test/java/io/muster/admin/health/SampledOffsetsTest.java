package io.muster.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.admin.load.OffsetSample;
import io.muster.core.value.load.UnitId;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the tracker is told of a partition whose log has the offsets from 10 to 50. */
class SampledOffsetsTest {
    private final PartitionLag.Builder partition =
            PartitionLag.newBuilder().setTopic("t").setLogStartOffset(10).setEndOffset(50);

    @Test
    void end_isBeforeAnOpenTransaction_unlessTheGroupReadsPastIt() {
        partition.setLastStableOffset(30).setCommittedOffset(30);
        assertThat(sample(false)).contains(new OffsetSample(30, 30, false));

        partition.setCommittedOffset(31).setStuck(true);
        assertThat(sample(false)).contains(new OffsetSample(31, 50, true));
    }

    @Test
    void commit_belowTheLogStart_countsFromThere() {
        partition.setCommittedOffset(3);

        assertThat(sample(false)).contains(new OffsetSample(10, 50, false));
    }

    @Test
    void partitionWithoutACommit_hasNone_unlessItIsAnEmptySourceOfStreams() {
        assertThat(sample(true)).contains(new OffsetSample(OffsetSample.NONE, 50, false));

        partition.setLogStartOffset(50);
        assertThat(sample(false)).contains(new OffsetSample(OffsetSample.NONE, 50, false));
        assertThat(sample(true)).contains(new OffsetSample(50, 50, false));
    }

    @Test
    void partitionWhoseLogCannotBeRead_hasNoSample() {
        partition.setCommittedOffset(20).clearLogStartOffset().clearEndOffset();

        assertThat(sample(true)).isEmpty();
    }

    private Optional<OffsetSample> sample(boolean isStreams) {
        GroupLagResponse lag =
                GroupLagResponse.newBuilder().addPartitions(partition).build();
        return Optional.ofNullable(SampledOffsets.of(lag, isStreams).get(new UnitId("t", 0)));
    }
}
