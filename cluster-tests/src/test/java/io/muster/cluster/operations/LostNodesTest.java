package io.muster.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ConsumingMember;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.OneClusterAtATime;
import io.muster.cluster.order.GroupConnection;
import io.muster.cluster.soak.OffsetWatch;
import io.muster.cluster.soak.Violations;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The procedures of docs/recovery.md for lost nodes: one is replaced, and later the quorum is lost for good. Consumers run throughout. */
@Tag("soak")
@OneClusterAtATime
class LostNodesTest {
    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String TOPIC = "lost-numbers";
    private static final String READERS = "lost-readers";
    private static final String RAW = "lost-raw";

    private final Violations violations = new Violations();
    private final ConcurrentMap<String, Integer> read = new ConcurrentHashMap<>();

    @Test
    @SuppressWarnings("try") // the watch only has to run
    void lostNode_isReplaced_andALaggingSurvivorIsRecovered_withoutAnOffsetGoingBack() throws Exception {
        String brokers = KAFKA.brokers().bootstrap();
        try (MusterCluster muster = MusterCluster.startSharded(KAFKA.brokers(), 2);
                NumberedTopic numbers = new NumberedTopic(brokers, TOPIC, 2);
                OffsetWatch watch = new OffsetWatch(brokers, List.of(READERS, RAW), violations);
                ConsumingMember reader =
                        new ConsumingMember(muster.bootstrap(), READERS, TOPIC, read).expectingToBeFenced()) {
            NodeOperator operator = new NodeOperator(muster);
            MusterNode survivor = muster.nodes().get(0);
            readMore(numbers);

            replaceLostNode(muster, operator);
            readMore(numbers);
            assertThat(reader.timesLost()).isZero();

            List<MusterNode> lost = muster.others(survivor);
            int staleEpoch = leaveBehind(survivor, lost);
            recover(survivor, lost);
            lost.forEach(muster::forget);

            assertStaleMemberCannotCommit(survivor, staleEpoch);
            await("the reader has rejoined")
                    .atMost(LIMIT)
                    .until(() -> reader.timesLost() > 0 && reader.partitions() == 2);
            readMore(numbers);
            lost.forEach(MusterNode::launch);
            lost.forEach(node -> assertEnds(node, 1, 70)); // before or after it has opened its shards

            operator.start(operator.announce("node2", survivor));
            readMore(numbers);
            muster.awaitEqualStores();
            violations.assertNone();
        }
    }

    @Test
    void lostNodes_thatFormTheOldClusterAgain_stopWhenTheRecoveredOneStarts() {
        try (MusterCluster muster = MusterCluster.startShardedWithTls(KAFKA.brokers(), 2)) {
            // Given
            MusterNode survivor = muster.nodes().get(0);
            List<MusterNode> lost = muster.others(survivor);
            muster.awaitEqualStores();
            muster.nodes().forEach(MusterNode::kill);
            assertThat(NodeOperator.run("recover --confirm -o json --config=" + survivor.configFile())
                            .output())
                    .containsPattern("recovered.{1,4}true");
            lost.forEach(MusterNode::launch);
            lost.forEach(MusterNode::awaitReady);
            muster.awaitLeader(lost);

            // When
            survivor.restart();

            // Then
            lost.forEach(node -> assertEnds(node, 70));
            muster.awaitLeader(List.of(survivor));
            survivor.kill();
            lost.forEach(MusterNode::launch);
            lost.forEach(node -> assertEnds(node, 1));
        }
    }

    private static void replaceLostNode(MusterCluster muster, NodeOperator operator) {
        MusterNode asked = muster.nodes().get(0);
        MusterNode dead = muster.nodes().get(2);
        dead.kill();
        muster.awaitLeader(muster.others(dead));
        assertThat(operator.refusal(asked, "remove node2")).contains("would lose its quorum");

        MusterNode replacement = operator.replace(dead, asked);
        assertThat(operator.refusal(asked, "remove node2")).contains("one change at a time");
        operator.start(replacement);
    }

    /** Kills the survivor, and lets the others hand a member's partitions to another. Returns the epoch that the survivor knows. */
    private static int leaveBehind(MusterNode survivor, List<MusterNode> others) {
        try (GroupConnection connection =
                GroupConnection.open(others.get(0).gatewayPort(), RAW, TOPIC, Uuid.ZERO_UUID)) {
            int staleEpoch = connection.join("stale");
            awaitDone(connection, connection.commitByName("stale", staleEpoch, 10));
            survivor.kill();
            awaitDone(connection, connection.heartbeat("stale", -1));
            awaitDone(connection, connection.commitByName("later", connection.join("later"), 20));
            return staleEpoch;
        }
    }

    private static void recover(MusterNode survivor, List<MusterNode> others) {
        String recover = "recover --config=" + survivor.configFile();
        assertThat(NodeOperator.run(recover + " --confirm").output())
                .contains("still accept connections (node2, node3)");
        others.forEach(MusterNode::kill);

        assertThat(NodeOperator.run(recover).output()).contains("Given up: node2, node3", "Nothing was changed");
        assertThat(NodeOperator.run(recover + " --confirm").exitCode()).isZero();
        survivor.restart();
    }

    /** The survivor's state still had this member, with its partitions and its epoch. */
    private static void assertStaleMemberCannotCommit(MusterNode survivor, int staleEpoch) {
        try (GroupConnection connection = GroupConnection.open(survivor.gatewayPort(), RAW, TOPIC, Uuid.ZERO_UUID)) {
            int epoch = connection.join("new");
            assertThat(epoch).isGreaterThan(staleEpoch + 2);
            await().atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(errorOf(connection, connection.commitByName("stale", staleEpoch, 11)))
                                    .isEqualTo(Errors.UNKNOWN_MEMBER_ID));
            assertThat(connection.committed()).isEqualTo(20);
            awaitDone(connection, connection.commitByName("new", epoch, 30));
        }
    }

    private static void assertEnds(MusterNode node, Object... exitCodes) {
        assertThat(node.awaitExit(LIMIT)).isIn(exitCodes);
        assertThat(node.said()).contains("the cluster was recovered without node " + node.id());
    }

    private static void awaitDone(GroupConnection connection, RawKafka.Sending request) {
        await().atMost(LIMIT).until(() -> errorOf(connection, request), Errors.NONE::equals);
    }

    private static Errors errorOf(GroupConnection connection, RawKafka.Sending request) {
        return GroupConnection.errorOf(connection.callTogether(request).get(0));
    }

    private void readMore(NumberedTopic numbers) {
        numbers.write(100);
        await("every number is read")
                .atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(read.keySet()).isEqualTo(numbers.eachOnce().keySet()));
    }
}
