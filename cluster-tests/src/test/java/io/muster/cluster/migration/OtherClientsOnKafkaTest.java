package io.muster.cluster.migration;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kit.OtherClient;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The steps of {@link OtherClientsTest} without Muster, for comparison. The groups' coordinator stops in place of a node. */
@Tag("soak")
class OtherClientsOnKafkaTest {
    /** It is no controller. */
    private static final int STOPPED = 2;

    @Test
    void clients_throughAStoppedBrokerAndAMigration_loseNothing() throws Exception {
        OtherClient.requireAll();
        try (KafkaBrokers brokers =
                        KafkaBrokers.start(KafkaSetup.of(KafkaVersion.V4_4).brokers(3));
                OtherClientsRun run =
                        new OtherClientsRun(brokers, brokers.bootstrap(), List.of(brokers.port(STOPPED)))) {
            run.run(() -> brokers.stop(STOPPED), () -> brokers.restart(STOPPED));
        }
    }
}
