package io.muster.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ConsumingMember;
import io.muster.cluster.kit.GroupView;
import io.muster.cluster.kit.GroupsOfBrokers;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.OneClusterAtATime;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Three brokers are spread over three gateways. A consumer with default timeouts loses the only gateway that it was given. */
@Tag("soak")
@ResourceLock(SharedKafka.THREE_BROKERS)
@OneClusterAtATime
class GatewayFaultsTest {
    private static final int PARTITIONS = 6;
    private static final int RECORDS = 100;
    private static final Duration LIMIT = Duration.ofSeconds(90);
    /** Includes the 20 s for which a gateway stays aside if it was slow to reconnect. */
    private static final Duration SPREAD_LIMIT = Duration.ofSeconds(40);

    private static final Duration LONGER_THAN_A_SESSION = Duration.ofSeconds(55);

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.threeWithoutModernGroups(KafkaVersion.V4_4));

    private final ConcurrentMap<String, Integer> consumed = new ConcurrentHashMap<>();

    @Test
    void killedGateway_isReplaced_andItsConsumerKeepsItsPlace() throws Exception {
        consumeThrough("gateway-killed", MusterNode::kill, consumer -> {});
    }

    @Test
    void hungGateway_isReplaced_andItsConsumerKeepsItsPlace() throws Exception {
        consumeThrough(
                "gateway-hung",
                MusterNode::pause,
                consumer -> await().during(LONGER_THAN_A_SESSION)
                        .atMost(LIMIT)
                        .untilAsserted(() -> assertThat(consumer.timesLost()).isZero()));
    }

    @Test
    void lastGateway_namesItselfWithoutAQuorum_andTheOthersWhenTheyAreBack() {
        try (MusterCluster muster = MusterCluster.start(KAFKA.brokers(), "")) {
            // Given
            awaitSpread(muster.nodes());
            MusterNode last = muster.follower();

            // When, then
            muster.others(last).forEach(MusterNode::pause);
            awaitSpread(List.of(last));
            muster.others(last).forEach(MusterNode::resume);
            awaitSpread(muster.nodes());
        }
    }

    /** The fault hits the gateway that carries the consumer's heartbeats. */
    private void consumeThrough(String name, Consumer<MusterNode> fault, Consumer<ConsumingMember> watch)
            throws Exception {
        try (MusterCluster muster = MusterCluster.start(KAFKA.brokers(), "");
                NumberedTopic numbers = new NumberedTopic(KAFKA.brokers().bootstrap(), name, PARTITIONS, 3)) {
            // Given
            int coordinator = new GroupsOfBrokers(KAFKA.brokers()).of(name);
            Map<Integer, Integer> ports = awaitSpread(muster.nodes());
            MusterNode lost = muster.nodes().stream()
                    .filter(node -> ports.containsValue(node.gatewayPort() + coordinator))
                    .findFirst()
                    .orElseThrow();
            List<MusterNode> survivors = muster.others(lost);
            try (ConsumingMember consumer =
                    new ConsumingMember(lost.host() + ":" + lost.gatewayPort(), name, name, consumed)) {
                writeAndAwait(numbers);
                GroupView before = awaitStable(lost, name);

                // When
                fault.accept(lost);

                // Then
                awaitSpread(survivors);
                watch.accept(consumer);
                awaitHeartbeat(survivors.get(0), name, before);
                writeAndAwait(numbers);
                writeAndAwait(numbers); // the consumer reads these only after a commit
                assertThat(consumer.timesLost()).isZero();
                assertThat(awaitStable(survivors.get(0), name)).isEqualTo(before);
            }
        }
    }

    private void writeAndAwait(NumberedTopic numbers) {
        numbers.write(RECORDS);
        await("every number consumed once")
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(consumed).isEqualTo(numbers.eachOnce()));
    }

    /** Waits until the member has renewed its session. Until that session ends, it has its place even without heartbeats. */
    private static void awaitHeartbeat(MusterNode asked, String group, GroupView before) {
        GroupRequest request = GroupRequest.newBuilder().setGroupId(group).build();
        long sinceMillis = System.currentTimeMillis(); // the nodes have this machine's clock
        await("a heartbeat of " + before.memberIds())
                .atMost(LIMIT)
                .ignoreException(StatusRuntimeException.class)
                .untilAsserted(() -> assertThat(
                                asked.admin().describeGroup(request).getMembersList())
                        .singleElement()
                        .satisfies(member -> {
                            assertThat(member.getMemberId()).isIn(before.memberIds());
                            assertThat(member.getLastHeartbeatAtMillis()).isGreaterThan(sinceMillis);
                        }));
    }

    private static GroupView awaitStable(MusterNode asked, String group) {
        return await(group + " is stable")
                .atMost(LIMIT)
                .ignoreException(StatusRuntimeException.class)
                .until(() -> GroupView.of(asked, group), view -> view.state().equalsIgnoreCase("stable"));
    }

    /** Waits until these gateways agree, and name each of them and no other. Returns the ports by broker id. */
    static Map<Integer, Integer> awaitSpread(List<MusterNode> live) {
        Set<Integer> basePorts = live.stream().map(MusterNode::gatewayPort).collect(Collectors.toSet());
        return await("the brokers spread over " + basePorts)
                .atMost(SPREAD_LIMIT)
                .ignoreException(UncheckedIOException.class)
                .until(
                        () -> live.stream()
                                .map(GatewayFaultsTest::portsNamedBy)
                                .distinct()
                                .toList(),
                        answers -> answers.size() == 1
                                && basePortsOf(answers.get(0)).equals(basePorts))
                .get(0);
    }

    private static Set<Integer> basePortsOf(Map<Integer, Integer> ports) {
        return ports.entrySet().stream()
                .map(port -> port.getValue() - port.getKey())
                .collect(Collectors.toSet());
    }

    static Map<Integer, Integer> portsNamedBy(MusterNode node) {
        try (RawKafka gateway = RawKafka.reconnecting(node.gatewayPort()).waitAtMost(SPREAD_LIMIT)) {
            return gateway
                    .call(
                            ApiKeys.METADATA,
                            12,
                            new MetadataRequestData().setTopics(List.of()),
                            MetadataResponseData.class)
                    .brokers()
                    .stream()
                    .collect(Collectors.toMap(MetadataResponseBroker::nodeId, MetadataResponseBroker::port));
        }
    }
}
