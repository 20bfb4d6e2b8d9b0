package io.muster.cluster.claim;

import io.muster.cluster.kafka.KafkaVersion;
import org.junit.jupiter.api.Tag;

@Tag("soak")
class ClaimOnKafka27Test extends ClaimContract {
    ClaimOnKafka27Test() {
        super(KafkaVersion.V2_7);
    }
}
