package io.muster.cluster.deploys;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Kafka Streams 4.4 on Kafka 4.4. A wave of deploys needs both cores of a small machine. */
@Tag("full")
@Isolated
class RollingDeployTest {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    @AutoClose
    private final MusterCluster muster =
            MusterCluster.startWithOwnCpuShares(KAFKA.brokers(), Deployment.settings(Duration.ofSeconds(1)));

    @TestFactory
    Stream<DynamicTest> deploys(@TempDir Path stateDir) {
        return new Deploys("rolling", KAFKA.brokers(), muster, stateDir).aFewAtATime(RollingDeploys.MAIN_KINDS);
    }

    @TestFactory
    @Tag("soak")
    Stream<DynamicTest> otherDeploys(@TempDir Path stateDir) {
        return new Deploys("rolling", KAFKA.brokers(), muster, stateDir).aFewAtATime(RollingDeploys.OTHER_KINDS);
    }
}
