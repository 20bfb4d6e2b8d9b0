package io.muster.cluster.claim;

import io.muster.cluster.kafka.KafkaVersion;
import org.junit.jupiter.api.Tag;

@Tag("full")
class ClaimOnKafka44Test extends ClaimContract {
    ClaimOnKafka44Test() {
        super(KafkaVersion.V4_4);
    }
}
