package io.muster.cluster.claim;

import io.muster.cluster.kafka.KafkaVersion;
import org.junit.jupiter.api.Tag;

@Tag("full")
class ClaimOnKafka30Test extends ClaimContract {
    ClaimOnKafka30Test() {
        super(KafkaVersion.V3_0);
    }
}
