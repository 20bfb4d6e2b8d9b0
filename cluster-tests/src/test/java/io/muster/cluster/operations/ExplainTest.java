package io.muster.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.ConsumingMember;
import io.muster.cluster.kit.CopyApplication;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.OneClusterAtATime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.apache.kafka.common.errors.UnsupportedAssignorException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An operator's questions about real clients, asked with the commands, through the loss of the leader. */
@Tag("soak")
@OneClusterAtATime
class ExplainTest {
    private static final Logger LOG = LoggerFactory.getLogger(ExplainTest.class);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final String TOPIC = "explained";
    private static final String CONFIG = """
    coordinator:
      consumer: {heartbeatInterval: 500ms, minHeartbeatInterval: 500ms, migrationPolicy: disabled}
      streams: {heartbeatInterval: 500ms, minHeartbeatInterval: 500ms}
    """;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private final ConcurrentMap<String, Integer> seen = new ConcurrentHashMap<>();

    @Test
    void operator_explainsForeseesAndFreezes(@TempDir Path directory) throws Exception {
        NumberedTopic.create(KAFKA.brokers().bootstrap(), TOPIC + "-copies", 1, 1);
        try (MusterCluster muster = MusterCluster.start(KAFKA.brokers(), CONFIG);
                NumberedTopic topic = new NumberedTopic(KAFKA.brokers().bootstrap(), TOPIC, 6)) {
            try (CopyApplication application =
                    new CopyApplication(muster.bootstrap(), "copier", TOPIC, TOPIC + "-copies", 1, directory)) {
                slowConsumer_isFound(muster, topic);
                await().until(application::isRunning);
                awaitOutput(
                        muster.follower(), "groups explain copier", "stable, with 12 tasks on 2 threads in 1 instance");
                awaitOutput(
                        muster.follower(), "groups what-if copier --add 1", "With sticky, 6 of 12 tasks would move");
            }
            fencedTransaction_isTheCauseOfFlapping(muster);
            refusal_thatStopsTheClient_isAProblem(muster);
            brokersRefusal_ofAClassicGroup_isFound(muster);
            freezeAndRefusals_outliveTheLeader(muster);
        }
    }

    private void slowConsumer_isFound(MusterCluster muster, NumberedTopic topic) {
        MusterNode asked = muster.follower();
        try (KafkaConsumer<String, String> slow = consumer(muster, "slow", Map.of("max.poll.interval.ms", 2_000))) {
            await().until(() -> slow.poll(POLL) != null && slow.assignment().size() == 6);
            slow.commitSync(slow.assignment().stream()
                    .collect(Collectors.toMap(partition -> partition, partition -> new OffsetAndMetadata(0))));
            topic.write(2_000);
            awaitOutput(asked, "groups explain slow", "has no members", "2,000 records behind");
            await().until(() ->
                    slow.poll(POLL) != null && run(asked, "groups explain slow").contains("left and came back"));
            awaitOutput(asked, "groups explain slow -o json", "FLAPPING", "max.poll.interval.ms", "durationMillis");
        }
    }

    /** Does what a stream thread does when its transaction is fenced. */
    private void fencedTransaction_isTheCauseOfFlapping(MusterCluster muster) {
        MusterNode asked = muster.follower();
        try (KafkaConsumer<String, String> reader = consumer(muster, "fenced", Map.of("client.id", "billing"));
                KafkaProducer<String, String> zombie = transactionalProducer(muster)) {
            await().until(() -> reader.poll(POLL) != null && reader.assignment().size() == 6);
            Map<TopicPartition, OffsetAndMetadata> offsets =
                    Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0));
            zombie.beginTransaction();
            zombie.sendOffsetsToTransaction(offsets, reader.groupMetadata());
            transactionalProducer(muster).close();
            assertThatThrownBy(() -> zombie.sendOffsetsToTransaction(offsets, reader.groupMetadata()))
                    .isInstanceOf(KafkaException.class);
            reader.unsubscribe();
            reader.subscribe(List.of(TOPIC));
            await().until(() -> reader.poll(POLL) != null && reader.assignment().size() == 6);

            awaitOutput(asked, "groups explain fenced", "Member billing (", "had fenced its transaction");
            assertThat(run(asked, "groups explain fenced")).doesNotContain("max.poll.interval.ms");
            awaitOutput(asked, "groups describe fenced", TOPIC + "[0-5]");
            awaitOutput(asked, "members remove fenced billing", "Member billing is removed");
        }
    }

    private void refusal_thatStopsTheClient_isAProblem(MusterCluster muster) {
        try (KafkaConsumer<String, String> refused =
                consumer(muster, "refused", Map.of("group.remote.assignor", "missing"))) {
            assertThatThrownBy(() -> refused.poll(Duration.ofMinutes(1)))
                    .isInstanceOf(UnsupportedAssignorException.class);
        }
        awaitOutput(muster.follower(), "groups explain refused", "Problem: Client", "A client stops on this error");
    }

    private static KafkaProducer<String, String> transactionalProducer(MusterCluster muster) {
        KafkaProducer<String, String> producer = ClientSettings.at(muster.bootstrap())
                .with("transactional.id", "explained")
                .newProducer();
        producer.initTransactions();
        return producer;
    }

    private void brokersRefusal_ofAClassicGroup_isFound(MusterCluster muster) {
        Map<String, Object> config = Map.of("group.protocol", "classic", "session.timeout.ms", Integer.MAX_VALUE);
        try (KafkaConsumer<String, String> classic = consumer(muster, "legacy", config)) {
            assertThatThrownBy(() -> classic.poll(Duration.ofMinutes(1))).hasMessageContaining("session timeout");
        }
        try (KafkaConsumer<String, String> classic = consumer(muster, "legacy", Map.of("group.protocol", "classic"))) {
            classic.unsubscribe();
            OffsetAndMetadata tooLarge = new OffsetAndMetadata(0, "x".repeat(5_000));
            assertThatThrownBy(() -> classic.commitSync(Map.of(new TopicPartition(TOPIC, 0), tooLarge)))
                    .isInstanceOf(OffsetMetadataTooLarge.class);
        }
        awaitOutput(muster.follower(), "groups refusals legacy", "OFFSET_METADATA_TOO_LARGE");
        awaitOutput(muster.follower(), "groups explain legacy", "got INVALID_SESSION_TIMEOUT for JoinGroup");
    }

    private void freezeAndRefusals_outliveTheLeader(MusterCluster muster) {
        MusterNode leader = muster.awaitLeader(muster.nodes());
        MusterNode asked = muster.follower();
        try (ConsumingMember stays = member(muster)) {
            try (ConsumingMember restarts = member(muster)) {
                await().until(() -> stays.partitions() == 3 && restarts.partitions() == 3);
                awaitOutput(
                        asked,
                        "groups explain orders",
                        "stable, with 6 partitions on 2 members",
                        "Nothing needs attention");
                awaitOutput(asked, "groups what-if orders --add 1", "2 of 6 partitions would move");
                awaitOutput(asked, "groups what-if orders --remove nobody", "no member, instance or process 'nobody'");
                awaitOutput(asked, "groups freeze orders --for 20m --note deploy", "is frozen for 20 min");
            }
            try (KafkaConsumer<String, String> classic =
                    consumer(muster, "orders", Map.of("group.protocol", "classic"))) {
                assertThatThrownBy(() -> classic.poll(Duration.ofMinutes(1)))
                        .isInstanceOf(InconsistentGroupProtocolException.class);
            }
            muster.nodes()
                    .forEach(node -> awaitOutput(
                            node, "groups refusals orders", "JoinGroup: INCONSISTENT_GROUP_PROTOCOL, once"));

            leader.kill();

            awaitOutput(
                    asked,
                    "groups explain orders",
                    "frozen, and nobody processes 3 of its 6 partitions",
                    "frozen for another",
                    "the freeze keeps its place",
                    "group.protocol=classic");
            try (ConsumingMember successor = member(muster);
                    ConsumingMember extra = member(muster)) {
                awaitOutput(asked, "groups explain orders", "6 partitions on 3 members", "joined during the freeze");
                await().until(() -> stays.partitions() == 3 && successor.partitions() + extra.partitions() == 3);
                awaitOutput(asked, "groups thaw orders", "is not frozen now");
                await().until(() -> Stream.of(stays, successor, extra).allMatch(member -> member.partitions() == 2));
                awaitOutput(
                        asked,
                        "groups explain orders",
                        "the freeze ended (by an operator)",
                        "The last rebalance began",
                        "and took");
                assertThat(stays.timesLost()).isZero();
            }
        }
        // No gateway that saw the refusal is left, so it must come from the node's file.
        muster.others(leader).forEach(MusterNode::kill);
        asked.launch();
        awaitOutput(asked, "groups refusals orders", "JoinGroup: INCONSISTENT_GROUP_PROTOCOL, once");
    }

    private ConsumingMember member(MusterCluster muster) {
        return new ConsumingMember(muster.bootstrap(), "orders", TOPIC, seen);
    }

    private static KafkaConsumer<String, String> consumer(
            MusterCluster muster, String group, Map<String, Object> more) {
        KafkaConsumer<String, String> consumer = ClientSettings.at(muster.bootstrap())
                .inGroup(group, "consumer")
                .withoutAutoCommit()
                .withAll(more)
                .newConsumer();
        consumer.subscribe(List.of(TOPIC));
        return consumer;
    }

    private static void awaitOutput(MusterNode node, String command, String... parts) {
        String output = await().until(
                        () -> run(node, command),
                        text -> Stream.of(parts).allMatch(text.replaceAll("\\s+", " ")::contains));
        LOG.info("muster {}\n{}", command, output);
    }

    private static String run(MusterNode node, String command) {
        return node.run(command).output();
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(90)).pollInSameThread();
    }
}
