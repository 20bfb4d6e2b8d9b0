package io.muster.cluster.claim;

import io.muster.cluster.kafka.KafkaVersion;
import org.junit.jupiter.api.Tag;

@Tag("full")
class ClaimOnKafka39Test extends ClaimContract {
    ClaimOnKafka39Test() {
        super(KafkaVersion.V3_9);
    }
}
