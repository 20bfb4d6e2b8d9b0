package io.muster.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.GroupView;
import io.muster.cluster.kit.SteadyReaders;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The nodes are killed one after the other. Each stays down until all partitions are read again, and all groups commit. */
@Tag("soak")
class ReadersThroughKillsTest {
    private static final Logger LOG = LoggerFactory.getLogger(ReadersThroughKillsTest.class);

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(
            KafkaSetup.withoutModernGroups(KafkaVersion.V4_4).brokers(Integer.getInteger("soak.brokers", 3)));

    @Test
    void killedNodes_leaveNoPartitionWithoutAReader() throws Exception {
        try (MusterCluster muster = MusterCluster.start(KAFKA.brokers(), "");
                SteadyReaders readers = new SteadyReaders(KAFKA.brokers(), muster, "killed")) {
            // Given
            readers.awaitReading();
            List<GroupView> before = views(muster, readers);

            // When
            for (int round = 0; round < Integer.getInteger("soak.rounds", 2); round++) {
                for (MusterNode node : muster.nodes()) {
                    node.kill();
                    LOG.warn("longest gaps through the kill of {}: {}", node.id(), readers.awaitReading());
                    readers.awaitCommits();
                    node.restart();
                    LOG.warn("longest gaps through the start of {}: {}", node.id(), readers.awaitReading());
                }
            }

            // Then nobody has waited for its session to end, which would have raised the group epoch
            assertThat(views(muster, readers)).isEqualTo(before);
        }
    }

    private static List<GroupView> views(MusterCluster muster, SteadyReaders readers) {
        MusterNode leader = muster.awaitLeader(muster.nodes());
        return readers.groups().stream()
                .map(group -> GroupView.of(leader, group))
                .toList();
    }
}
