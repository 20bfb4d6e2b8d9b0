package io.muster.gateway.direct;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.gateway.config.DirectListener;
import io.muster.gateway.direct.BrokerLayout.DescribedBroker;
import io.muster.gateway.upstream.BrokerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.junit.jupiter.api.Test;

class BrokerLayoutTest {
    private static final DirectListener LISTENER = DirectListener.parse("DIRECT://lb:1-3");

    private final SortedMap<Integer, Node> live = new TreeMap<>();
    private final SortedMap<Integer, DescribedBroker> brokers = new TreeMap<>();
    private final List<MetadataResponsePartition> offsets = new ArrayList<>();

    @Test
    void port_ofTwoLiveBrokers_isNotServed_untilOneIsDown() {
        addBroker(1, "a", "lb:1");
        addBroker(2, "a", "LB:1");
        assertThat(layout().served()).isEmpty();
        assertThat(layout().listenerFaults()).hasSize(2);

        live.remove(1);

        assertThat(layout().served()).isEqualTo(Map.of(2, 1));
        assertThat(layout().listenerFaults()).isEmpty();
    }

    @Test
    void replica_onABrokerThatNeverAnswered_isUncheckedRatherThanMisplaced() {
        addBroker(1, "a", "lb:1");
        addBroker(2, "a", "lb:4");
        addPartition(1, 2, 3);

        assertThat(layout().misplaced()).isEqualTo(Map.of(2, List.of(0)));
        assertThat(layout().unchecked()).singleElement().asString().startsWith("broker 3");
    }

    @Test
    void plan_movesOnlyMisplacedPartitions_acrossRacks() {
        addBroker(1, "a", "lb:1");
        addBroker(2, "a", "lb:2");
        addBroker(3, "b", "LB:3");
        addBroker(4, "b", "kafka4:9094");
        addPartition(4, 1);
        addPartition(1, 2, 4);
        addPartition(1, 2);

        assertThat(LayoutPlan.of(layout(), goal()))
                .isEqualTo(new LayoutPlan(Map.of(), Map.of(0, List.of(1, 3), 1, List.of(2, 3))));
        assertThat(LayoutPlan.obstacle(layout(), goal(1)).orElseThrow()).contains("2 replicas");
        assertThat(LayoutPlan.obstacle(layout(), goal(1, 4)).orElseThrow()).contains("needs a port");
        assertThat(LayoutPlan.obstacle(layout(), goal(1, 5)).orElseThrow()).contains("live ones");
    }

    @Test
    void replacedCoordinatorBroker_advertisesMuster_untilItsOffsetsHaveMoved() {
        addBroker(1, "a", "lb:1");
        addBroker(2, "a", "kafka2:9094");
        addPartition(1);
        assertThat(LayoutPlan.of(layout(), goal(2)).settings()).containsOnlyKeys(2);

        addBroker(2, "a", "lb:2");
        offsets.get(0).setReplicaNodes(List.of(2));

        assertThat(LayoutPlan.of(layout(), goal(2)).settings().get(1))
                .contains("advertised.listeners=DIRECT://kafka1:9094");
    }

    @Test
    void plan_replacesALostBroker_andNamesItsRisks() {
        addBroker(1, "a", "lb:1");
        addBroker(2, "a", "kafka2:9094");
        addBroker(3, "b", "kafka3:9094");
        addPartition(1, 9);
        LayoutPlan.Goal goal =
                new LayoutPlan.Goal(LISTENER, new ListenerProtocols("SSL", "PLAINTEXT"), Set.of(1, 2), 9094);

        LayoutPlan plan = LayoutPlan.of(layout(), goal);

        assertThat(LayoutPlan.obstacle(layout(), goal)).isEmpty();
        assertThat(plan.replicas()).isEqualTo(Map.of(0, List.of(1, 2)));
        assertThat(String.join("; ", plan.risks(layout(), goal)))
                .contains("Broker 2 has the listener", "gateway.tls", "only 1 rack");
    }

    @Test
    void newSettings_keepWhatKafkaHadAssumed() {
        ListenerSettings settings = new ListenerSettings(
                "DIRECT",
                new BrokerAddress("kafka", 9092),
                Map.of(
                        "listeners", "PLAINTEXT://:9092, controller://[::1]:9093",
                        "controller.listener.names", "CONTROLLER",
                        "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT"));

        assertThat(settings.linesFor(9094, new BrokerAddress("lb", 1), "SSL"))
                .containsExactly(
                        "listeners=PLAINTEXT://:9092,controller://[::1]:9093,DIRECT://:9094",
                        "advertised.listeners=PLAINTEXT://:9092,DIRECT://lb:1",
                        "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,DIRECT:SSL");
    }

    private void addBroker(int id, String rack, String advertised) {
        live.put(id, new Node(id, "kafka" + id, 9092, rack));
        Map<String, String> configs = Map.of(
                "listeners",
                "DIRECT://:9094",
                "advertised.listeners",
                "DIRECT://" + advertised,
                "listener.security.protocol.map",
                "DIRECT:SSL");
        brokers.put(
                id,
                new DescribedBroker(
                        new ListenerSettings("DIRECT", new BrokerAddress("kafka" + id, 9092), configs),
                        true,
                        Optional.empty()));
    }

    private void addPartition(Integer... replicas) {
        offsets.add(new MetadataResponsePartition()
                .setPartitionIndex(offsets.size())
                .setLeaderId(replicas[0])
                .setReplicaNodes(List.of(replicas)));
    }

    private BrokerLayout layout() {
        return new BrokerLayout(LISTENER, live, brokers, offsets, List.of());
    }

    private static LayoutPlan.Goal goal(Integer... coordinators) {
        return new LayoutPlan.Goal(LISTENER, new ListenerProtocols("SSL", "SSL"), Set.of(coordinators), 9094);
    }
}
