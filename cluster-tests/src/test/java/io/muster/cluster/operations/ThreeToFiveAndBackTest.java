package io.muster.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ErrorProbe;
import io.muster.cluster.kit.Workload;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.order.GroupConnection;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with three shards and mutual TLS grows and shrinks under load, and then loses its last founder. */
@Tag("soak")
class ThreeToFiveAndBackTest {
    private static final Workload.Names NAMES = Workload.Names.of("grown");

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    @TempDir
    private Path stateDir;

    @Test
    void threeToFiveAndBack_fencesNobody_andCostsNoError() throws Exception {
        try (MusterCluster muster = MusterCluster.startShardedWithTls(KAFKA.brokers(), 3)) {
            MusterNode gateway = muster.newGateway("gateway1", muster.nodes().get(0));
            changeEveryNodeUnderLoad(muster, gateway);

            assertServes(gateway, "with-no-founder-alive");
            gateway.kill();
            gateway.restart();
            assertServes(gateway, "after-a-restart");
        }
    }

    private void changeEveryNodeUnderLoad(MusterCluster muster, MusterNode gateway) throws Exception {
        // Clients of a single broker know one gateway, and need a bootstrap server that outlives the founders.
        String bootstrap = muster.bootstrap() + "," + gateway.host() + ":" + gateway.gatewayPort();
        try (Workload work = Workload.start(KAFKA.brokers(), muster, bootstrap, NAMES, stateDir)) {
            // Given
            NodeOperator operator = new NodeOperator(muster);
            List<MusterNode> founders = List.copyOf(muster.nodes());
            MusterNode staying = founders.get(2);
            Workload.Groups before = work.groups();
            try (ErrorProbe probe =
                    new ErrorProbe(List.of(staying), work.names().input(), 0)) {
                probe.awaitCommit();

                // When
                for (String id : List.of("node4", "node5")) {
                    work.write(100);
                    operator.start(operator.announce(id, staying));
                }
                assertThat(operator.awaitFinished(staying)).hasLineCount(6).doesNotContain(" no ");
                gateway.restart(); // only a cluster that has been changed takes a file with one node
                for (MusterNode founder : founders.subList(0, 2)) {
                    work.write(100);
                    operator.remove(founder, founder);
                }
                probe.awaitCommit();

                // Then
                assertThat(probe.errors()).isEmpty();
            }
            work.write(100);
            work.awaitProcessed();
            work.assertNobodyNoticed(before);

            staying.kill();
            muster.forget(staying);
            muster.awaitLeader(muster.nodes());
            work.write(100);
            work.awaitProcessed();
            work.assertNobodyNoticed(before);
        }
    }

    /** The gateway's file names only the first founder. */
    private static void assertServes(MusterNode gateway, String group) {
        try (GroupConnection connection =
                GroupConnection.open(gateway.gatewayPort(), group, NAMES.input(), Uuid.ZERO_UUID)) {
            assertThat(connection.join("member")).isPositive();
        }
    }
}
