package io.muster.cluster.claim;

import io.muster.cluster.kafka.KafkaVersion;
import org.junit.jupiter.api.Tag;

@Tag("full")
class EmergencyOnKafka39Test extends EmergencyContract {
    EmergencyOnKafka39Test() {
        super(KafkaVersion.V3_9);
    }
}
