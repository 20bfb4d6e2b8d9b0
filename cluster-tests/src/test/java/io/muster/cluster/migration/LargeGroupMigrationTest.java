package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.kit.PollLoop;
import io.muster.cluster.nodes.MusterCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One group of many real consumers migrates. The broker takes no session as short as a placeholder's in one case
 * (ADR 15).
 */
@Tag("soak")
class LargeGroupMigrationTest {
    private static final int MEMBERS = Integer.getInteger("soak.members", 200);
    private static final String NAME = "large";

    private final Map<Integer, Member> owners = new ConcurrentHashMap<>();
    private final List<String> faults = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"6000", "10000"})
    void group_goesThereAndBack_andNoPartitionIsLostOrSharedByTwo(String shortestSessionMillis) throws Exception {
        KafkaSetup setup = KafkaSetup.of(KafkaVersion.V3_9)
                .property("group.initial.rebalance.delay.ms", "3000")
                .property("group.min.session.timeout.ms", shortestSessionMillis);
        List<Member> members = new ArrayList<>();
        try (KafkaBrokers brokers = KafkaBrokers.start(setup);
                MusterCluster muster = MusterCluster.start(brokers, "")) {
            NumberedTopic.create(brokers.bootstrap(), NAME, MEMBERS + 1, 1);
            try {
                // Given
                IntStream.range(0, MEMBERS).forEach(i -> members.add(new Member(muster.bootstrap(), "classic")));
                awaitSharedBy(members, "start");

                // When
                members.add(new Member(muster.bootstrap(), "consumer"));
                awaitSharedBy(members, "upgrade");
                members.remove(MEMBERS).loop.close();
                awaitSharedBy(members, "downgrade");

                // Then
                awaitOnTheBroker(brokers);
                assertThat(faults).isEmpty();
            } finally {
                members.forEach(member -> member.loop.stop());
                members.forEach(member -> member.loop.close());
            }
        }
    }

    private void awaitSharedBy(List<Member> members, String step) {
        await("the " + step)
                .atMost(Duration.ofMinutes(3))
                .failFast(() -> assertThat(faults).isEmpty())
                .until(() -> owners.size() == MEMBERS + 1
                        && Set.copyOf(owners.values()).equals(Set.copyOf(members)));
    }

    private static void awaitOnTheBroker(KafkaBrokers brokers) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers.bootstrap()))) {
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(admin.describeConsumerGroups(List.of(NAME))
                                    .all()
                                    .get()
                                    .get(NAME)
                                    .members())
                            .hasSize(MEMBERS)
                            .noneMatch(member ->
                                    member.assignment().topicPartitions().isEmpty()));
        }
    }

    /** A consumer on a thread of its own, which notes the partitions that it owns. */
    private final class Member implements ConsumerRebalanceListener {
        private final PollLoop loop;

        Member(String bootstrap, String protocol) {
            ClientSettings settings =
                    ClientSettings.at(bootstrap).inGroup(NAME, protocol).with("fetch.max.wait.ms", "5000");
            this.loop = PollLoop.start(
                            NAME,
                            settings::newConsumer,
                            consumer -> consumer.subscribe(List.of(NAME), this),
                            consumer -> consumer.poll(Duration.ofSeconds(1)))
                    .catching(RuntimeException.class, e -> faults.add(e.toString()));
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            for (TopicPartition partition : partitions) {
                if (owners.put(partition.partition(), this) != null) {
                    faults.add(partition + " has two owners");
                }
            }
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            partitions.forEach(partition -> owners.remove(partition.partition(), this));
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            faults.add(partitions + " were lost");
        }
    }
}
