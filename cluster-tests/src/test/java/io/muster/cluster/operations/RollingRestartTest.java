package io.muster.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ErrorProbe;
import io.muster.cluster.kit.SteadyReaders;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.rpc.proto.AdminWire.NodeStatusRequest;
import io.muster.rpc.proto.AdminWire.ShardState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The nodes are stopped gracefully and started again, one after the other. */
@Tag("soak")
@Isolated("It counts elections, which a busy machine would add to.")
class RollingRestartTest {
    private static final Logger LOG = LoggerFactory.getLogger(RollingRestartTest.class);
    private static final String TOPIC = "rolled";
    private static final int SHARDS = 3;
    private static final int PROBES = 6;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private final List<ErrorProbe> probes = new ArrayList<>();

    @AfterEach
    void closeProbes() {
        probes.forEach(ErrorProbe::close);
    }

    @Test
    void rollingRestart_costsNoError_andMovesEachLeadershipAtMostTwice() throws Exception {
        try (MusterCluster muster = MusterCluster.startSharded(KAFKA.brokers(), SHARDS);
                SteadyReaders readers = new SteadyReaders(KAFKA.brokers(), muster, TOPIC)) {
            // Given
            readers.awaitReading();
            List<ShardState> before = awaitPreferredLeaders(muster);
            IntStream.range(0, PROBES).forEach(number -> probes.add(new ErrorProbe(muster.nodes(), TOPIC, number)));
            probes.forEach(ErrorProbe::awaitCommit);

            // When
            for (MusterNode node : muster.nodes()) {
                node.stop();
                node.restart();
                awaitCaughtUp(node, shardsOf(muster.others(node).get(0)));
                LOG.warn("longest gaps through the restart of {}: {}", node.id(), readers.awaitReading());
            }

            // Then
            List<ShardState> after = awaitPreferredLeaders(muster);
            probes.forEach(ErrorProbe::awaitCommit);
            assertThat(probes).flatMap(ErrorProbe::errors).isEmpty();
            assertThat(after)
                    .zipSatisfy(
                            before,
                            (now, then) -> assertThat(now.getTerm() - then.getTerm())
                                    .as("elections")
                                    .isLessThanOrEqualTo(2));
        }
    }

    private static void awaitCaughtUp(MusterNode node, List<ShardState> others) {
        await(node.id() + " has caught up")
                .atMost(LIMIT)
                .ignoreException(StatusRuntimeException.class)
                .untilAsserted(() -> assertThat(shardsOf(node))
                        .zipSatisfy(
                                others,
                                (own, other) -> assertThat(own.getAppliedIndex())
                                        .isGreaterThanOrEqualTo(other.getCommitIndex())));
    }

    private static List<ShardState> awaitPreferredLeaders(MusterCluster muster) {
        List<String> preferred = muster.nodes().stream().map(MusterNode::id).toList();
        return await("each node leads its shard")
                .atMost(LIMIT)
                .ignoreException(StatusRuntimeException.class)
                .until(
                        () -> shardsOf(muster.nodes().get(0)),
                        shards -> shards.stream()
                                .map(ShardState::getLeaderId)
                                .toList()
                                .equals(preferred));
    }

    private static List<ShardState> shardsOf(MusterNode node) {
        return node.admin().nodeStatus(NodeStatusRequest.getDefaultInstance()).getShardsList();
    }
}
