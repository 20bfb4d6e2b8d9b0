package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The open transaction of a removed member is aborted, and no other. Kafka 3 keeps a producer's epoch, and Kafka 4 raises it with each transaction. */
@Tag("full")
class ProducerFenceTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String TOPIC = "fenced-producers";

    @RegisterExtension
    static final SharedKafka KAFKA_3 = new SharedKafka(KafkaSetup.of(KafkaVersion.V3_9));

    @RegisterExtension
    static final SharedKafka KAFKA_4 = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    @Test
    void removal_onKafka3_abortsOnlyTheMembersOwnTransaction() throws Exception {
        removeMembers(KAFKA_3.brokers());
    }

    @Test
    void removal_onKafka4_abortsOnlyTheMembersOwnTransaction() throws Exception {
        removeMembers(KAFKA_4.brokers());
    }

    private static void removeMembers(KafkaBrokers brokers) throws Exception {
        NumberedTopic.create(brokers.bootstrap(), TOPIC, 1, 1);
        try (MusterCluster muster = MusterCluster.startOne(brokers);
                Member notAsked = new Member(muster, "fence-not-asked", false);
                Member leaving = new Member(muster, "fence-leaving", true);
                Member replaced = new Member(muster, "fence-replaced", true);
                Member replacedInMidCommit = new Member(muster, "fence-replaced-in-mid-commit", true);
                Member replacedLater = new Member(muster, "fence-replaced-later", true);
                Member deadLater = new Member(muster, "fence-dead-later", true);
                Member dead = new Member(muster, "fence-dead", true);
                Member deadInMidCommit = new Member(muster, "fence-dead-in-mid-commit", true)) {
            // Given
            List.of(notAsked, leaving, replaced, dead).forEach(Member::commitAndBegin);
            List.of(deadLater, deadLater, deadLater, replacedLater, replacedLater)
                    .forEach(Member::commitAndBegin);
            replacedLater.restartProducer();
            replacedLater.commitAndBegin();
            replaced.restartProducer();
            replacedInMidCommit.restartProducer();

            // When
            leaving.consumer.close();
            List.of(notAsked, replaced, replacedInMidCommit, replacedLater, dead, deadInMidCommit, deadLater)
                    .forEach(Member::remove);

            // Then
            for (Member member : List.of(dead, deadInMidCommit, deadLater)) {
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(member.state()).isEqualTo(TransactionState.COMPLETE_ABORT));
                assertThatThrownBy(member.producer::commitTransaction).isInstanceOf(KafkaException.class);
            }
            for (Member member : List.of(notAsked, leaving, replaced, replacedInMidCommit, replacedLater)) {
                assertThat(member.state()).as(member.id).isEqualTo(TransactionState.ONGOING);
                member.producer.commitTransaction();
            }
        }
    }

    /** The only member of its group. It begins inside a transaction whose offsets the broker has accepted. */
    private static final class Member implements AutoCloseable {
        private final MusterCluster muster;
        private final String id;
        private final Admin admin;
        private final KafkaConsumer<String, String> consumer;
        private KafkaProducer<String, String> producer;

        Member(MusterCluster muster, String id, boolean fences) throws ExecutionException, InterruptedException {
            this.muster = muster;
            this.id = id;
            admin = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()));
            if (fences) {
                AlterConfigOp on = new AlterConfigOp(
                        new ConfigEntry("consumer.fence.producers.enable", "true"), AlterConfigOp.OpType.SET);
                admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, id), List.of(on)))
                        .all()
                        .get();
            }
            consumer = new KafkaConsumer<>(
                    Map.of(
                            "bootstrap.servers",
                            muster.bootstrap(),
                            "group.id",
                            id,
                            "group.protocol",
                            "consumer",
                            "enable.auto.commit",
                            false),
                    new StringDeserializer(),
                    new StringDeserializer());
            consumer.subscribe(List.of(TOPIC));
            await().atMost(LIMIT).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(50));
                return !consumer.assignment().isEmpty();
            });
            producer = newProducer();
            begin();
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)), consumer.groupMetadata());
        }

        /** Its transactions do not time out during the test. */
        private KafkaProducer<String, String> newProducer() {
            var next = new KafkaProducer<>(
                    Map.of(
                            "bootstrap.servers",
                            muster.bootstrap(),
                            "transactional.id",
                            id,
                            "transaction.timeout.ms",
                            600_000),
                    new StringSerializer(),
                    new StringSerializer());
            next.initTransactions();
            return next;
        }

        private void begin() {
            producer.beginTransaction();
            assertThat(producer.send(new ProducerRecord<>(TOPIC, id))).succeedsWithin(LIMIT);
        }

        void commitAndBegin() {
            producer.commitTransaction();
            begin();
        }

        /** A successor takes over the transactional id, and opens a transaction. */
        void restartProducer() {
            producer.close(Duration.ZERO);
            producer = newProducer();
            begin();
        }

        void remove() {
            AdminRun run = muster.nodes()
                    .get(0)
                    .run("members remove " + id + " " + consumer.groupMetadata().memberId());
            assertThat(run.exit()).as(run.output()).isZero();
        }

        TransactionState state() throws ExecutionException, InterruptedException {
            return admin.describeTransactions(List.of(id)).description(id).get().state();
        }

        @Override
        public void close() {
            producer.close(Duration.ZERO);
            consumer.close();
            admin.close();
        }
    }
}
