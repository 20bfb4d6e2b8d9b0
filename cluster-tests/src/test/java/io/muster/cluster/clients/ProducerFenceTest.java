package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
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
        removeMembers(KAFKA_3.brokers(), false);
    }

    @Test
    void removal_onKafka4_abortsOnlyTheMembersOwnTransaction() throws Exception {
        removeMembers(KAFKA_4.brokers(), true);
    }

    private static void removeMembers(KafkaBrokers brokers, boolean epochPerTransaction) throws Exception {
        NumberedTopic.create(brokers.bootstrap(), TOPIC, 1, 1);
        try (MusterCluster muster = MusterCluster.startOne(brokers, MusterCluster.HOUR_LONG_SESSIONS);
                Member notAsked = new Member(muster, "fence-not-asked", Kind.STREAM_THREAD, false);
                Member leaving = new Member(muster, "fence-leaving", Kind.STREAM_THREAD, true);
                Member replaced = new Member(muster, "fence-replaced", Kind.STREAM_THREAD, true);
                Member replacedInMidCommit =
                        new Member(muster, "fence-replaced-in-mid-commit", Kind.STREAM_THREAD, true);
                Member replacedLater = new Member(muster, "fence-replaced-later", Kind.STREAM_THREAD, true);
                Member deadLater = new Member(muster, "fence-dead-later", Kind.STREAM_THREAD, true);
                Member dead = new Member(muster, "fence-dead", Kind.STREAM_THREAD, true);
                Member deadInMidCommit = new Member(muster, "fence-dead-in-mid-commit", Kind.STREAM_THREAD, true);
                Member renamed = new Member(muster, "fence-renamed", Kind.STREAMS_WITH_OTHER_PRODUCER, true);
                Member lent = new Member(muster, "fence-lent", Kind.CONSUMER, true);
                Member lentToGroup = new Member(muster, "fence-lent-to-group", Kind.CONSUMER, true);
                Member borrower = new Member(muster, "fence-borrower", Kind.CONSUMER, false);
                Member consumerInMidCommit = new Member(muster, "fence-consumer-in-mid-commit", Kind.CONSUMER, true)) {
            // Given
            List.of(notAsked, leaving, replaced, dead, renamed, lent, lentToGroup)
                    .forEach(Member::commitAndBegin);
            List.of(deadLater, deadLater, deadLater, replacedLater, replacedLater)
                    .forEach(Member::commitAndBegin);
            replacedLater.restartProducer();
            replacedLater.commitAndBegin();
            replaced.restartProducer();
            replacedInMidCommit.restartProducer();
            lentToGroup.sendOffsetsOf(borrower);

            // When
            leaving.leave();
            List<Member> spared = new ArrayList<>(
                    List.of(notAsked, replaced, replacedInMidCommit, replacedLater, renamed, lent, lentToGroup));
            List<Member> aborted = new ArrayList<>(List.of(dead, deadInMidCommit, deadLater));
            (epochPerTransaction ? aborted : spared).add(consumerInMidCommit);
            spared.forEach(Member::remove);
            aborted.forEach(Member::remove);

            // Then
            for (Member member : aborted) {
                await().atMost(LIMIT)
                        .untilAsserted(() ->
                                assertThat(member.state()).as(member.id).isEqualTo(TransactionState.COMPLETE_ABORT));
                assertThatThrownBy(member.producer::commitTransaction).isInstanceOf(KafkaException.class);
            }
            spared.add(leaving);
            for (Member member : spared) {
                assertThat(member.state()).as(member.id).isEqualTo(TransactionState.ONGOING);
                member.producer.commitTransaction();
            }
        }
    }

    private enum Kind {
        CONSUMER,
        /** Its producer has the name that Kafka Streams gives it. */
        STREAM_THREAD,
        STREAMS_WITH_OTHER_PRODUCER
    }

    /**
     * The only member of its group. It begins inside a transaction whose offsets the broker has accepted. It sends no heartbeats, because a
     * client that learned of its removal would abort the transaction itself.
     */
    private static final class Member implements AutoCloseable {
        private static final String MEMBER_ID = "member";

        private final MusterCluster muster;
        private final String id;
        private final Kind kind;
        private final String transactionalId;
        private final Admin admin;
        private final int epoch;
        private KafkaProducer<String, String> producer;

        Member(MusterCluster muster, String id, Kind kind, boolean fences)
                throws ExecutionException, InterruptedException {
            this.muster = muster;
            this.id = id;
            this.kind = kind;
            transactionalId = id + (kind == Kind.STREAM_THREAD ? "-process-1" : "-pool-1");
            admin = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()));
            if (fences) {
                String key = (kind == Kind.CONSUMER ? "consumer" : "streams") + ".fence.producers.enable";
                AlterConfigOp on = new AlterConfigOp(new ConfigEntry(key, "true"), AlterConfigOp.OpType.SET);
                admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, id), List.of(on)))
                        .all()
                        .get();
            }
            epoch = await().atMost(LIMIT).until(this::join, joined -> joined > 0);
            producer = newProducer();
            begin();
            sendOffsetsOf(this);
        }

        private int join() {
            try (RawKafka gateway = connect()) {
                if (kind == Kind.CONSUMER) {
                    var join = new ConsumerGroupHeartbeatRequestData()
                            .setGroupId(id)
                            .setMemberId(MEMBER_ID)
                            .setRebalanceTimeoutMs(300_000)
                            .setSubscribedTopicNames(List.of(TOPIC))
                            .setTopicPartitions(List.of());
                    return gateway.call(
                                    ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, join, ConsumerGroupHeartbeatResponseData.class)
                            .memberEpoch();
                }
                var subtopology = new StreamsGroupHeartbeatRequestData.Subtopology()
                        .setSubtopologyId("0")
                        .setSourceTopics(List.of(TOPIC));
                var join = streamsHeartbeat()
                        .setProcessId("process")
                        .setRebalanceTimeoutMs(300_000)
                        .setActiveTasks(List.of())
                        .setStandbyTasks(List.of())
                        .setWarmupTasks(List.of())
                        .setTopology(
                                new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(subtopology)));
                return gateway.call(ApiKeys.STREAMS_GROUP_HEARTBEAT, 0, join, StreamsGroupHeartbeatResponseData.class)
                        .memberEpoch();
            }
        }

        void leave() {
            try (RawKafka gateway = connect()) {
                var left = gateway.call(
                        ApiKeys.STREAMS_GROUP_HEARTBEAT,
                        0,
                        streamsHeartbeat().setMemberEpoch(-1),
                        StreamsGroupHeartbeatResponseData.class);
                assertThat(left.errorCode()).isZero();
            }
        }

        private StreamsGroupHeartbeatRequestData streamsHeartbeat() {
            return new StreamsGroupHeartbeatRequestData().setGroupId(id).setMemberId(MEMBER_ID);
        }

        private RawKafka connect() {
            return RawKafka.reconnecting(muster.nodes().get(0).gatewayPort());
        }

        @SuppressWarnings("removal") // only a real consumer could supply the metadata otherwise
        void sendOffsetsOf(Member member) {
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)),
                    new ConsumerGroupMetadata(member.id, member.epoch, MEMBER_ID, Optional.empty()));
        }

        /** Its transactions do not time out during the test. */
        private KafkaProducer<String, String> newProducer() {
            var next = ClientSettings.at(muster.bootstrap())
                    .with("transactional.id", transactionalId)
                    .with("transaction.timeout.ms", 600_000)
                    .newProducer();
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
            AdminRun run = muster.nodes().get(0).run("members remove " + id + " " + MEMBER_ID);
            assertThat(run.exit()).as(run.output()).isZero();
        }

        TransactionState state() throws ExecutionException, InterruptedException {
            return admin.describeTransactions(List.of(transactionalId))
                    .description(transactionalId)
                    .get()
                    .state();
        }

        @Override
        public void close() {
            producer.close(Duration.ZERO);
            admin.close();
        }
    }
}
