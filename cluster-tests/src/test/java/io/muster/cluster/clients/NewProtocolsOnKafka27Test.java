package io.muster.cluster.clients;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("soak")
class NewProtocolsOnKafka27Test extends NewProtocolsContract {
    @AutoClose
    private final KafkaBrokers brokers = KafkaBrokers.start(KafkaSetup.of(KafkaVersion.V2_7));

    @Override
    KafkaBrokers brokers() {
        return brokers;
    }
}
