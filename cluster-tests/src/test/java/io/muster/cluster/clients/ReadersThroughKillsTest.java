package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The nodes are killed one after the other. Each stays down until all partitions are read again, and all groups commit. */
@Tag("soak")
class ReadersThroughKillsTest {
    private static final Logger LOG = LoggerFactory.getLogger(ReadersThroughKillsTest.class);
    private static final Duration LONGEST_GAP = Duration.ofSeconds(5);

    /** The clients commit every 5 s, and their sessions last 30 s or more. */
    private static final Duration LONGEST_WITHOUT_COMMIT = Duration.ofSeconds(20);

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(
            KafkaSetup.withoutModernGroups(KafkaVersion.V4_4).brokers(Integer.getInteger("soak.brokers", 3)));

    @Test
    void killedNodes_leaveNoPartitionWithoutAReaderForLong() throws Exception {
        try (MusterCluster muster = MusterCluster.start(KAFKA.brokers(), "");
                SteadyReaders readers = new SteadyReaders(KAFKA.brokers(), muster, "killed")) {
            // Given
            readers.awaitReading();
            List<GroupView> before = views(muster, readers);
            List<Duration> gaps = new ArrayList<>();

            // When
            for (int round = 0; round < Integer.getInteger("soak.rounds", 2); round++) {
                for (MusterNode node : muster.nodes()) {
                    node.kill();
                    gaps.addAll(awaitGaps(readers, "kill of " + node.id()));
                    readers.awaitCommits(LONGEST_WITHOUT_COMMIT);
                    node.restart();
                    gaps.addAll(awaitGaps(readers, "start of " + node.id()));
                }
            }

            // Then
            assertThat(Collections.max(gaps)).isLessThan(LONGEST_GAP);
            assertThat(views(muster, readers)).isEqualTo(before);
        }
    }

    private static Collection<Duration> awaitGaps(SteadyReaders readers, String event) {
        Map<String, Duration> gaps = readers.awaitReading();
        LOG.warn("longest gaps through the {}: {}", event, gaps);
        return readers.groups().stream().map(gaps::get).toList();
    }

    private static List<GroupView> views(MusterCluster muster, SteadyReaders readers) {
        MusterNode leader = muster.awaitLeader(muster.nodes());
        return readers.groups().stream()
                .map(group -> GroupView.of(leader, group))
                .toList();
    }
}
