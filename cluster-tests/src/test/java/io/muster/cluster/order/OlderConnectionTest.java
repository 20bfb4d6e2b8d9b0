package io.muster.cluster.order;

import static io.muster.cluster.order.GroupConnection.JOIN;
import static io.muster.cluster.order.GroupConnection.LEAVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka.Sending;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.nodes.MusterCluster;
import java.io.EOFException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A request on a connection that its member has left is what a gateway delivers after a pause. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("full")
class OlderConnectionTest {
    private static final String TOPIC = "older-connections";
    private static final int TRANSACTION_VERSION = 3;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private MusterCluster muster;
    private OrdinaryClients clients;
    private Uuid topicId;

    @BeforeAll
    void start() throws Exception {
        muster = MusterCluster.startOne(KAFKA.brokers());
        clients = new OrdinaryClients(KAFKA.brokers().bootstrap(), muster.bootstrap());
        topicId = clients.create(TOPIC);
    }

    @AfterAll
    void stop() {
        clients.close();
        muster.close();
    }

    @Test
    void heartbeat_thatOwnedNothing_acknowledgesNoLaterRevocation() {
        try (GroupConnection old = open("acknowledgement")) {
            int epoch = old.join("m");
            try (GroupConnection current = open(old.group())) {
                // Given a member that has the partition, and is told to give it up
                Sending unsubscribe = current.heartbeat("m", epoch);
                requestOf(unsubscribe).setSubscribedTopicNames(List.of());
                assertThat(call(current, unsubscribe).assignment().topicPartitions())
                        .isEmpty();

                // When
                Sending late = old.heartbeat("m", epoch);
                requestOf(late).setTopicPartitions(List.of());
                assertCloses(old, late);

                // Then it is still revoking, and goes on
                Sending successor = current.heartbeat("successor", JOIN);
                assertThat(call(current, successor).assignment().topicPartitions())
                        .isEmpty();
                assertThat(call(current, current.heartbeat("m", epoch)).memberEpoch())
                        .isEqualTo(epoch);
            }
        }
    }

    @Test
    void join_ofAMemberThatHasLeftSince_doesNotBringItBack() {
        try (GroupConnection old = open("join")) {
            int epoch = old.join("m");
            try (GroupConnection current = open(old.group())) {
                // Given
                current.callTogether(current.heartbeat("m", epoch), current.heartbeat("m", LEAVE));

                // When
                assertCloses(old, old.heartbeat("m", JOIN));

                // Then only a client that reconnects is let in
                assertThat(current.members()).isZero();
                try (GroupConnection next = open(old.group())) {
                    assertThat(next.join("m")).isGreaterThan(epoch);
                }
            }
        }
    }

    @Test
    void transactionalCommit_takesNoOffsetBack() {
        try (GroupConnection old = open("transaction")) {
            Producer producer = new Producer(old.group(), old.join("m"), initProducer(old));
            producer.sendOffset(old, 100);
            producer.commit(old);
            try (GroupConnection current = open(old.group())) {
                // Given
                producer.sendOffset(current, 200);

                // When
                assertCloses(old, producer.offset(100));
                producer.commit(current);

                // Then
                await().untilAsserted(() -> assertThat(current.committed()).isEqualTo(200));
            }
        }
    }

    /** A producer whose transactional id is its member's group id. */
    private record Producer(String group, int memberEpoch, InitProducerIdResponseData ids) {
        void sendOffset(GroupConnection on, long offset) {
            AddOffsetsToTxnRequestData add = new AddOffsetsToTxnRequestData()
                    .setTransactionalId(group)
                    .setProducerId(ids.producerId())
                    .setProducerEpoch(ids.producerEpoch())
                    .setGroupId(group);
            await().until(() -> ask(on, add, AddOffsetsToTxnResponseData.class).errorCode() == 0);
            await().until(() -> ask(on, offset(offset).request(), TxnOffsetCommitResponseData.class)
                            .topics()
                            .get(0)
                            .partitions()
                            .get(0)
                            .errorCode()
                    == 0);
        }

        Sending offset(long offset) {
            TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData()
                    .setTransactionalId(group)
                    .setProducerId(ids.producerId())
                    .setProducerEpoch(ids.producerEpoch())
                    .setGroupId(group)
                    .setMemberId("m")
                    .setGenerationIdOrMemberEpoch(memberEpoch)
                    .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                            .setName(TOPIC)
                            .setPartitions(List.of(new TxnOffsetCommitRequestPartition().setCommittedOffset(offset)))));
            return new Sending(ApiKeys.TXN_OFFSET_COMMIT, TRANSACTION_VERSION, request);
        }

        void commit(GroupConnection on) {
            EndTxnRequestData end = new EndTxnRequestData()
                    .setTransactionalId(group)
                    .setProducerId(ids.producerId())
                    .setProducerEpoch(ids.producerEpoch())
                    .setCommitted(true);
            await().until(() -> ask(on, end, EndTxnResponseData.class).errorCode() == 0);
        }
    }

    /** The search for the coordinator makes the broker create its transaction log. */
    private static InitProducerIdResponseData initProducer(GroupConnection on) {
        ask(
                on,
                new FindCoordinatorRequestData().setKey(on.group()).setKeyType(CoordinatorType.TRANSACTION.id()),
                ApiMessage.class);
        InitProducerIdRequestData request =
                new InitProducerIdRequestData().setTransactionalId(on.group()).setTransactionTimeoutMs(60_000);
        return await().until(() -> ask(on, request, InitProducerIdResponseData.class), ids -> ids.errorCode() == 0);
    }

    private static <T extends ApiMessage> T ask(GroupConnection on, ApiMessage request, Class<T> type) {
        return on.raw().call(ApiKeys.forId(request.apiKey()), TRANSACTION_VERSION, request, type);
    }

    private static void assertCloses(GroupConnection connection, Sending request) {
        assertThatThrownBy(() -> connection.callTogether(request)).hasCauseInstanceOf(EOFException.class);
    }

    private static ConsumerGroupHeartbeatRequestData requestOf(Sending heartbeat) {
        return (ConsumerGroupHeartbeatRequestData) heartbeat.request();
    }

    private static ConsumerGroupHeartbeatResponseData call(GroupConnection on, Sending heartbeat) {
        return (ConsumerGroupHeartbeatResponseData) on.callTogether(heartbeat).get(0);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(30)).pollDelay(Duration.ZERO);
    }

    private GroupConnection open(String group) {
        return GroupConnection.reconnecting(muster.nodes().get(0).gatewayPort(), group, TOPIC, topicId);
    }
}
