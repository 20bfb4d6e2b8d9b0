package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.BrokerProxy;
import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.Librdkafka.Kind;
import io.muster.cluster.nodes.MusterCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** librdkafka gives up a heartbeat after one interval, so its response must not wait for a commit. */
@Tag("full")
class HeldCommitTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String TOPIC = "held";
    private static final String GROUP = "held-readers";

    private BrokerProxy proxy;

    @Test
    void librdkafka_keepsItsPartitions_whenANewEpochWaitsBehindItsCommit()
            throws ExecutionException, InterruptedException, IOException {
        Librdkafka.require();
        try (KafkaBrokers brokers =
                        KafkaBrokers.start(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4), this::behindProxy);
                BrokerProxy toBroker = proxy;
                MusterCluster muster = MusterCluster.startOne(brokers);
                Admin admin = Admin.create(Map.of("bootstrap.servers", brokers.bootstrap()))) {
            // Given
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
            long start = System.nanoTime();
            try (Librdkafka producer = Librdkafka.transactionalProducer(muster.bootstrap(), "held-producer", TOPIC);
                    Librdkafka consumer = Librdkafka.consumer(muster.bootstrap(), GROUP, "consumer", TOPIC);
                    RawKafka newcomer = new RawKafka(
                                    muster.gatewayPorts(muster.nodes().get(0)).get(0))
                            .waitAtMost(LIMIT)) {
                producer.await(Kind.COMMITTED, start, LIMIT);
                consumer.await(Kind.COMMITTED, start, LIMIT);
                BrokerProxy.Barrier commit = toBroker.hold(ApiKeys.OFFSET_COMMIT);
                commit.awaitReached(LIMIT);

                // When
                raiseGroupEpoch(newcomer);
                long raised =
                        consumer.await(Kind.COMMITTED, System.nanoTime(), LIMIT).nanoTime();
                commit.lift();

                // Then
                admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(2)))
                        .all()
                        .get();
                consumer.await(Kind.ASSIGNED, raised, LIMIT);
                assertThat(consumer.events(Kind.LOST, Kind.REVOKED)).isEmpty();
                assertThat(consumer.log()).doesNotContain("Timed out ConsumerGroupHeartbeatRequest");
            }
        }
    }

    private int behindProxy(int port) {
        proxy = new BrokerProxy(port);
        return proxy.port();
    }

    private static void raiseGroupEpoch(RawKafka gateway) {
        ConsumerGroupHeartbeatRequestData join = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId("newcomer")
                .setRebalanceTimeoutMs(1_000)
                .setSubscribedTopicNames(List.of("another"))
                .setTopicPartitions(List.of());
        assertThat(gateway.call(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, join, ConsumerGroupHeartbeatResponseData.class)
                        .errorCode())
                .isZero();
    }
}
