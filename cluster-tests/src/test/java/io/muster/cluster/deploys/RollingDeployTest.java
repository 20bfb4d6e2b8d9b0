package io.muster.cluster.deploys;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Kafka Streams 4.4 on Kafka 4.4. The deploys run side by side, so each also meets the others' fail-overs. */
@Tag("full")
@Execution(ExecutionMode.CONCURRENT)
class RollingDeployTest extends RollingDeployContract {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    @Override
    KafkaBrokers brokers() {
        return KAFKA.brokers();
    }
}
