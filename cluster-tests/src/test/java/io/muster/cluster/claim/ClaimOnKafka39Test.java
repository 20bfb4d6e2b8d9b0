package io.muster.cluster.claim;

import io.muster.cluster.kafka.KafkaVersion;
import org.junit.jupiter.api.Tag;

/** The full tier runs the contract on the oldest and the newest Kafka. */
@Tag("soak")
class ClaimOnKafka39Test extends ClaimContract {
    ClaimOnKafka39Test() {
        super(KafkaVersion.V3_9);
    }
}
