package io.muster.cluster.clients;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
class NewProtocolsOnKafka39Test extends NewProtocolsContract {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.of(KafkaVersion.V3_9));

    @Override
    KafkaBrokers brokers() {
        return KAFKA.brokers();
    }
}
