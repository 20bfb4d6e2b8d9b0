package io.muster.cluster.migration;

import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.muster.cluster.clients.OtherClient;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * kafka-python, KafkaJS, platformatic, librdkafka and Spring Kafka run through Muster at their default settings. {@link
 * OtherClientsOnKafkaTest} holds Kafka itself to the same checks.
 */
@Tag("full")
@Isolated("It starts some twenty processes, and asserts the pauses of the classic groups.")
@ResourceLock(SharedKafka.THREE_BROKERS)
class OtherClientsTest {
    /** Sessions of the consumer protocol outlast the test, so a group that stalls until one ends fails a wait. */
    private static final String LONG_SESSIONS =
            "coordinator:\n  consumer: {sessionTimeout: 1h, maxSessionTimeout: 1h}\n";

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.threeWithoutModernGroups(KafkaVersion.V4_4));

    /** This is the worst case: the stopped node leads, and has every group's connections to its coordinator. */
    @Test
    void clients_throughFreshGatewaysAStoppedNodeAndAMigration_loseNothing() throws Exception {
        OtherClient.requireAll();
        try (MusterCluster muster = MusterCluster.start(KAFKA.brokers(), LONG_SESSIONS)) {
            MusterNode leader = leadAtCoordinatorsGateway(muster);
            try (OtherClientsRun run =
                    new OtherClientsRun(KAFKA.brokers(), muster.bootstrap(), muster.gatewayPorts(leader))) {
                run.run(leader::stop, leader::restart);
            }
        }
    }

    /** Earlier tests have stopped brokers, so some may coordinate no group. */
    private static MusterNode leadAtCoordinatorsGateway(MusterCluster muster) {
        return await("the leader's gateway serves a coordinator")
                .atMost(Duration.ofMinutes(1))
                .ignoreException(StatusRuntimeException.class)
                .until(
                        () -> {
                            MusterNode leader = muster.awaitLeader(muster.nodes());
                            if (servesCoordinator(muster, leader)) {
                                return Optional.of(leader);
                            }
                            for (MusterNode other : muster.others(leader)) {
                                if (servesCoordinator(muster, other)) {
                                    muster.transferLeadership(other);
                                }
                            }
                            return Optional.<MusterNode>empty();
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    private static boolean servesCoordinator(MusterCluster muster, MusterNode node) {
        return muster.gatewayPorts(node).contains(OtherClientsRun.coordinatorPort(node.gatewayPort(), "any"));
    }
}
