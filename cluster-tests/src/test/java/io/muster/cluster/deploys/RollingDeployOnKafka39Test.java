package io.muster.cluster.deploys;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kafka Streams 4.4 on Kafka 3.9. One deploy runs at a time, so its pause is its own. */
@Tag("soak")
class RollingDeployOnKafka39Test extends RollingDeployContract {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.of(KafkaVersion.V3_9));

    @Override
    KafkaBrokers brokers() {
        return KAFKA.brokers();
    }
}
