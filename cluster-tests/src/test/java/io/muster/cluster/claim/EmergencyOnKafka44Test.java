package io.muster.cluster.claim;

import io.muster.cluster.kafka.KafkaVersion;
import org.junit.jupiter.api.Tag;

@Tag("soak")
class EmergencyOnKafka44Test extends EmergencyContract {
    EmergencyOnKafka44Test() {
        super(KafkaVersion.V4_4);
    }
}
