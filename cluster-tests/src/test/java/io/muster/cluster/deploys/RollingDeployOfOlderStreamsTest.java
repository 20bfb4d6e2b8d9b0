package io.muster.cluster.deploys;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The pods run Kafka Streams 4.1, 4.2 and 4.3, each in a JVM of its own. Needs {@code -Pfull} too, for their jars. */
@Tag("soak")
class RollingDeployOfOlderStreamsTest extends RollingDeployContract {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    @Override
    KafkaBrokers brokers() {
        return KAFKA.brokers();
    }

    @Override
    Pod.Launcher launcher(String name) {
        return Pod.Launcher.withOlderStreams(name);
    }
}
