package io.muster.cluster.compatibility;

import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kit.ClientSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.core.ConditionFactory;

/** A consumer group and a Streams group, each with one static member that has its assignment and then falls silent. */
record SampleGroups(int gatewayPort) {
    static final String TOPIC = "surface-in";
    static final String CONSUMERS = "surface-consumers";
    static final String STREAMS = "surface-streams";
    static final String WATCHED = "surface-watched";
    static final String MEMBER = "member";
    static final String INSTANCE = "instance";

    private static final List<Integer> PARTITIONS = List.of(0);

    static void createTopic(KafkaBrokers brokers) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS.size(), (short) 1)))
                    .all()
                    .get();
        }
    }

    /** A classic consumer that does not use the gateway. */
    static Consumer<String, String> consumerAt(KafkaBrokers brokers) {
        return ClientSettings.at(brokers.bootstrap())
                .with("group.id", WATCHED)
                .withoutAutoCommit()
                .newConsumer();
    }

    /** It joins, and then a record arrives that it does not read. */
    static void fallBehind(Consumer<?, ?> consumer, KafkaBrokers brokers) throws Exception {
        consumer.subscribe(List.of(TOPIC));
        repeat().pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100));
            return !consumer.assignment().isEmpty();
        });
        try (Producer<String, String> producer =
                ClientSettings.at(brokers.bootstrap()).newProducer()) {
            producer.send(new ProducerRecord<>(TOPIC, "value")).get();
        }
    }

    /** The consumer commits an offset, and the group refuses an unknown member. Returns the member epoch. */
    int startConsumer() {
        ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(CONSUMERS)
                .setMemberId(MEMBER)
                .setInstanceId(INSTANCE)
                .setRackId("rack")
                .setRebalanceTimeoutMs(600_000)
                .setSubscribedTopicNames(List.of(TOPIC))
                .setTopicPartitions(List.of());
        repeat().until(() -> {
            ConsumerGroupHeartbeatResponseData response = heartbeat(request);
            request.setMemberEpoch(response.memberEpoch());
            return response.assignment() != null
                    && !response.assignment().topicPartitions().isEmpty();
        });
        OffsetCommitRequestData commit = new OffsetCommitRequestData()
                .setGroupId(CONSUMERS)
                .setMemberId(MEMBER)
                .setGroupInstanceId(INSTANCE)
                .setGenerationIdOrMemberEpoch(request.memberEpoch())
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName(TOPIC)
                        .setPartitions(List.of(new OffsetCommitRequestPartition()))));
        repeat().until(
                        () -> call(ApiKeys.OFFSET_COMMIT, 9, commit, OffsetCommitResponseData.class),
                        response -> response.topics().get(0).partitions().get(0).errorCode() == Errors.NONE.code());
        repeat().until(
                        () -> heartbeat(request.setMemberId("non-member").setInstanceId(null)),
                        response -> response.errorCode() == Errors.UNKNOWN_MEMBER_ID.code());
        return request.memberEpoch();
    }

    /** After two missed heartbeats the group has a problem, which changes the exit code of {@code explain}. */
    void breakConsumersSilence(int epoch) {
        ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(CONSUMERS)
                .setMemberId(MEMBER)
                .setInstanceId(INSTANCE)
                .setMemberEpoch(epoch);
        repeat().until(() -> heartbeat(request).errorCode() == Errors.NONE.code());
    }

    void startStreams() {
        StreamsGroupHeartbeatRequestData request = new StreamsGroupHeartbeatRequestData()
                .setGroupId(STREAMS)
                .setMemberId(MEMBER)
                .setInstanceId(INSTANCE)
                .setRackId("rack")
                .setProcessId("process")
                .setRebalanceTimeoutMs(600_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology()
                        .setSubtopologies(List.of(new StreamsGroupHeartbeatRequestData.Subtopology()
                                .setSubtopologyId("0")
                                .setSourceTopics(List.of(TOPIC)))));
        repeat().until(() -> {
            StreamsGroupHeartbeatResponseData response =
                    call(ApiKeys.STREAMS_GROUP_HEARTBEAT, 1, request, StreamsGroupHeartbeatResponseData.class);
            if (response.memberEpoch() > 0) {
                request.setMemberEpoch(response.memberEpoch()).setTopology(null);
            }
            return response.activeTasks() != null && !response.activeTasks().isEmpty();
        });
    }

    private ConsumerGroupHeartbeatResponseData heartbeat(ConsumerGroupHeartbeatRequestData request) {
        return call(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, request, ConsumerGroupHeartbeatResponseData.class);
    }

    private <T extends ApiMessage> T call(ApiKeys api, int version, ApiMessage request, Class<T> type) {
        try (RawKafka gateway = RawKafka.reconnecting(gatewayPort)) {
            return gateway.call(api, version, request, type);
        }
    }

    /** The gateway may still be starting. */
    private static ConditionFactory repeat() {
        return await().atMost(NodeSurface.LIMIT).pollDelay(Duration.ZERO).ignoreExceptions();
    }
}
