package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.GroupView;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.rpc.proto.AdminWire.GroupHistoryEntry;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Ordinary consumers that name their rack read from brokers of that rack, on a cluster whose brokers are in different ones. */
@Tag("full")
class RackAwareTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String TOPIC = "racks";
    private static final Map<Integer, List<Integer>> REPLICAS =
            Map.of(0, List.of(0), 1, List.of(1), 2, List.of(0), 3, List.of(1));

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(
            KafkaSetup.withoutModernGroups(KafkaVersion.V4_4).brokers(2).property("broker.rack", "rack-{id}"));

    @Test
    void consumers_thatNameTheirRack_readFromIt_andHearOfReplicasThatMove()
            throws ExecutionException, InterruptedException {
        try (MusterCluster muster = MusterCluster.startOne(KAFKA.brokers());
                Admin admin =
                        Admin.create(Map.of("bootstrap.servers", KAFKA.brokers().bootstrap()));
                KafkaConsumer<String, String> first = consumer(muster, "rack-0");
                KafkaConsumer<String, String> second = consumer(muster, "rack-1")) {
            // Given
            admin.createTopics(List.of(new NewTopic(TOPIC, REPLICAS))).all().get();
            KAFKA.brokers().awaitTopic(TOPIC, REPLICAS.size());
            first.subscribe(List.of(TOPIC));
            awaitPartitions(List.of(first), List.of(Set.of(0, 1, 2, 3)));

            // When a second one joins, each gets what is near
            second.subscribe(List.of(TOPIC));
            awaitPartitions(List.of(first, second), List.of(Set.of(0, 2), Set.of(1, 3)));

            // When a replica moves to another rack, the epoch rises
            int epoch = GroupView.of(muster.nodes().get(0), "racks").epoch();
            admin.alterPartitionReassignments(
                            Map.of(new TopicPartition(TOPIC, 0), Optional.of(new NewPartitionReassignment(List.of(1)))))
                    .all()
                    .get();
            Awaitility.await("the group hears of the replica's rack")
                    .atMost(LIMIT)
                    .untilAsserted(() -> {
                        poll(List.of(first, second));
                        assertThat(GroupView.of(muster.nodes().get(0), "racks").epoch())
                                .isGreaterThan(epoch);
                    });
            assertThat(partitions(first)).isEqualTo(Set.of(0, 2));

            // When the second leaves; the history says all that
            String firstId = first.groupMetadata().memberId();
            String secondId = second.groupMetadata().memberId();
            second.unsubscribe();
            awaitPartitions(List.of(first), List.of(Set.of(0, 1, 2, 3)));
            List<GroupHistoryEntry> history = muster.nodes()
                    .get(0)
                    .admin()
                    .groupHistory(GroupRequest.newBuilder().setGroupId("racks").build())
                    .getEntriesList();
            assertThat(history)
                    .extracting(GroupHistoryEntry::getReason, GroupHistoryEntry::getMemberId)
                    .startsWith(tuple("JOINED", firstId), tuple("JOINED", secondId))
                    .endsWith(tuple("LEFT", secondId));
            assertThat(history)
                    .extracting(GroupHistoryEntry::getReason, GroupHistoryEntry::getDetail)
                    .contains(tuple("TOPICS_CHANGED", TOPIC + " has replicas in other racks"));
        }
    }

    private static KafkaConsumer<String, String> consumer(MusterCluster muster, String rack) {
        return ClientSettings.at(muster.bootstrap())
                .inGroup("racks", "consumer")
                .with("client.rack", rack)
                .newConsumer();
    }

    private static void awaitPartitions(List<KafkaConsumer<String, String>> consumers, List<Set<Integer>> expected) {
        Awaitility.await("partitions " + expected).atMost(LIMIT).untilAsserted(() -> {
            poll(consumers);
            assertThat(consumers.stream().map(RackAwareTest::partitions).toList())
                    .isEqualTo(expected);
        });
    }

    private static void poll(List<KafkaConsumer<String, String>> consumers) {
        consumers.forEach(consumer -> consumer.poll(Duration.ofMillis(50)));
    }

    private static Set<Integer> partitions(KafkaConsumer<String, String> consumer) {
        Set<Integer> numbers = new HashSet<>();
        consumer.assignment().forEach(partition -> numbers.add(partition.partition()));
        return numbers;
    }
}
