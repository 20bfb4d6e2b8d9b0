package io.muster.cluster.claim;

import static io.muster.core.value.steering.PartitionOffsets.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaVersion;
import io.muster.core.collection.Partitions;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.core.value.steering.PartitionScope;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ClaimOnKafka30Test extends ClaimContract {
    ClaimOnKafka30Test() {
        super(KafkaVersion.V3_0);
    }

    @Test
    void bestEffortRead_givesWhatCanBeRead_whereACheckedOneIsRefused() throws InterruptedException {
        // Given
        blue().take("best-effort");
        PartitionScope scope = PartitionScope.of(Partitions.of(Offsets.TOPIC, 0).plus(Partitions.of("deleted", 0)));

        // When
        BrokerOutcome checked = blue().run("best-effort", BrokerOperation.ReadOffsets.current(scope, false))
                .outcome();
        BrokerOutcome bestEffort = blue().run("best-effort", BrokerOperation.ReadOffsets.current(scope, true))
                .outcome();

        // Then
        assertThat(checked).isEqualTo(new BrokerOutcome.OffsetsRefused("There is no topic deleted."));
        assertThat(((BrokerOutcome.OffsetsRead) bestEffort).partitions())
                .containsExactlyInAnyOrder(
                        new PartitionOffsets(Offsets.TOPIC, 0, NONE, 0, 0, NONE, 0),
                        new PartitionOffsets("deleted", 0, NONE, NONE, NONE, NONE, NONE));
    }
}
