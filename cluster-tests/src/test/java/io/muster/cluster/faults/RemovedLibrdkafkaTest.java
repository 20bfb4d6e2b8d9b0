package io.muster.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ConsumingMember;
import io.muster.cluster.kit.GroupView;
import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.Librdkafka.Event;
import io.muster.cluster.kit.Librdkafka.Kind;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.kit.StoppedBroker;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.testing.SideBySide;
import io.muster.testing.SideBySide.Scene;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A librdkafka member stands still for longer than its session, and its group goes on without it. It must not keep its partitions. */
@Tag("full")
class RemovedLibrdkafkaTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int PARTITIONS = 2;
    private static final int RECORDS = 100;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private static MusterCluster muster;
    private static MusterNode node;

    @BeforeAll
    static void start() {
        Librdkafka.require();
        muster = MusterCluster.startOne(KAFKA.brokers(), StoppedBroker.SHORT_SESSIONS);
        node = muster.nodes().get(0);
    }

    @AfterAll
    static void stop() {
        if (muster != null) {
            muster.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> scenes() {
        return SideBySide.scenesOf(this);
    }

    @Scene
    void member_ofAGroupThatTurnedClassic_givesUpItsPartitions_andSharesThemAgain() throws Exception {
        String group = "turned-classic";
        ConcurrentMap<String, Integer> readByClassic = new ConcurrentHashMap<>();
        try (NumberedTopic topic = new NumberedTopic(KAFKA.brokers().bootstrap(), group, PARTITIONS);
                Librdkafka removed = assigned(group);
                ConsumingMember classic = new ConsumingMember(
                                Map.of("bootstrap.servers", muster.bootstrap(), "group.protocol", "classic"),
                                group,
                                group,
                                readByClassic)
                        .expectingToBeFenced()) {
            // Given
            await().atMost(LIMIT).until(() -> classic.partitions() == 1);
            removed.pause();
            await().atMost(LIMIT)
                    .until(() -> node.run("groups history " + group).output().contains("given back to the brokers")
                            && classic.partitions() == PARTITIONS);

            // When
            resumeUntilRejoined(removed);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(classic.partitions()).isOne());
            topic.write(RECORDS);

            // Then
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(removed.events(Kind.READ).size() + readByClassic.size())
                            .isGreaterThanOrEqualTo(RECORDS));
            assertThat(removed.events(Kind.READ))
                    .hasSize(RECORDS - readByClassic.size())
                    .extracting(Event::detail)
                    .containsOnly(removed.events(Kind.READ).get(0).detail());
            assertThat(readByClassic.values()).containsOnly(1);
        }
    }

    @Scene
    void member_ofADeletedGroup_givesUpItsPartitions_andCommitsAgain() throws Exception {
        String group = "deleted-meanwhile";
        try (NumberedTopic topic = new NumberedTopic(KAFKA.brokers().bootstrap(), group, PARTITIONS);
                Librdkafka removed = assigned(group)) {
            // Given
            removed.pause();
            await().atMost(LIMIT)
                    .until(() -> GroupView.of(node, group).memberIds().isEmpty());
            assertThat(node.run("groups delete " + group).exit()).isZero();

            // When
            resumeUntilRejoined(removed);
            long rejoined = System.nanoTime();
            topic.write(RECORDS);

            // Then
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(removed.events(Kind.READ)).hasSize(RECORDS));
            removed.await(Kind.COMMITTED, rejoined, LIMIT);
        }
    }

    private static Librdkafka assigned(String group) {
        long start = System.nanoTime();
        Librdkafka member = Librdkafka.consumer(muster.bootstrap(), group, "consumer", group);
        member.await(Kind.ASSIGNED, start, LIMIT);
        return member;
    }

    private static void resumeUntilRejoined(Librdkafka member) {
        long resumed = System.nanoTime();
        member.resume();
        member.await(Kind.ASSIGNED, member.await(Kind.LOST, resumed, LIMIT).nanoTime(), LIMIT);
    }
}
