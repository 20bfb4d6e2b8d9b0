package io.muster.cluster.deploys;

import io.muster.cluster.deploys.Deploys.Deploy;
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

/** The pods run Kafka Streams 4.1, 4.2 and 4.3. */
@Tag("soak")
@Isolated
class RollingDeployOfOlderStreamsTest {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    @AutoClose
    private final MusterCluster muster =
            MusterCluster.startWithOwnCpuShares(KAFKA.brokers(), Deployment.settings(Duration.ofSeconds(1)));

    @TestFactory
    Stream<DynamicTest> deploys(@TempDir Path stateDir) {
        return new Deploys("rolling-older", KAFKA.brokers(), muster, stateDir)
                .aFewAtATime(RollingDeploys.ALL.stream()
                        .map(Deploy::withOlderStreams)
                        .toList());
    }
}
