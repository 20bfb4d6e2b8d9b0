package io.muster.cluster.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.core.value.claim.ClaimSubscription;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Brokers that keep offsets for one minute. While that minute passes, other groups live their whole lives. Both versions wait together. */
@Tag("soak")
class ClaimKeepsOffsetsTest {
    private static final String SHORT_CLAIMS = """
            coordinator:
              emptyGroupRelease: 2s
              claimSessionTimeout: 30s
            """;
    private static final String RUNNING = "group-running";
    private static final String PASSING = "group-passing";
    private static final String MIGRATING = "group-migrating";
    private static final String OLDER = "older-claim";
    private static final String UNCLAIMED = "unclaimed";

    @Test
    void claims_keepTheOffsetsThatKafkaWould_andCauseNoWarning() throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Boolean> story : threads.invokeAll(List.of(on(KafkaVersion.V4_4), on(KafkaVersion.V3_9)))) {
                assertThat(story.get()).isTrue();
            }
        } finally {
            threads.shutdown();
        }
    }

    private static Callable<Boolean> on(KafkaVersion version) {
        KafkaSetup setup = KafkaSetup.of(version)
                .property("offsets.retention.minutes", "1")
                .property("offsets.retention.check.interval.ms", "1000");
        return () -> {
            try (KafkaBrokers brokers = KafkaBrokers.start(setup);
                    MusterCluster muster = MusterCluster.startOne(brokers, SHORT_CLAIMS);
                    Story story = new Story(version, brokers, muster.bootstrap())) {
                story.run();
                return true;
            }
        };
    }

    private static final class Story implements AutoCloseable {
        private final KafkaVersion version;
        private final KafkaBrokers brokers;
        private final String gateway;
        private final Admin atBrokers;
        private final List<KafkaConsumer<String, String>> consumers = new ArrayList<>();

        Story(KafkaVersion version, KafkaBrokers brokers, String gateway) {
            this.version = version;
            this.brokers = brokers;
            this.gateway = gateway;
            this.atBrokers = Admin.create(Map.of("bootstrap.servers", brokers.bootstrap()));
        }

        void run() throws ExecutionException, InterruptedException, IOException {
            // Given
            for (String topic : List.of(Offsets.TOPIC, "dropped", "added")) {
                NumberedTopic.create(brokers.bootstrap(), topic, 2, 1);
                brokers.awaitTopic(topic, 2);
            }
            changeTopics();
            commitBesideMuster();

            // When
            liveAndEnd();
            migrateBothWays();
            await(
                    "the expiry",
                    () -> !topicsWithOffsets(RUNNING).contains("dropped")
                            && topicsWithOffsets(UNCLAIMED).isEmpty());

            // Then
            assertThat(topicsWithOffsets(RUNNING)).as("%s", version).containsOnly(Offsets.TOPIC, "added");
            assertThat(topicsWithOffsets(OLDER)).as("%s", version).containsOnly(Offsets.TOPIC);
            assertThat(brokers.warnings(0))
                    .as("%s", version)
                    .anyMatch(line -> line.contains(OLDER))
                    .noneMatch(line -> line.contains(RUNNING) || line.contains(PASSING) || line.contains(MIGRATING));
        }

        private void changeTopics() {
            KafkaConsumer<String, String> member = join(RUNNING, "consumer", Offsets.TOPIC, "dropped");
            commitOnceOwning(member, 4);
            awaitListedPartitions(RUNNING, 4);
            member.subscribe(List.of(Offsets.TOPIC, "added"));
            await("the new topic", () -> member.assignment().contains(new TopicPartition("added", 0)));
            member.commitSync(Map.of(new TopicPartition("added", 0), new OffsetAndMetadata(0)));
        }

        /** The claim in the form of early releases also shows that the brokers' warnings reach their log. */
        private void commitBesideMuster() {
            try (Claims claims = new Claims(brokers.bootstrap(), "blue");
                    RawKafka broker = new RawKafka(brokers.port(0)).waitAtMost(Duration.ofSeconds(60))) {
                Offsets offsets = new Offsets(broker);
                assertThat(offsets.commit(OLDER, claims.take(OLDER, ClaimSubscription.ALL), 7))
                        .isEqualTo(Errors.NONE);
                assertThat(offsets.commitWithoutMember(UNCLAIMED, 7)).isEqualTo(Errors.NONE);
            }
        }

        /** The partitions come to the claim with a fence. */
        private void liveAndEnd() {
            KafkaConsumer<String, String> first = join(PASSING, "consumer", Offsets.TOPIC);
            commitOnceOwning(first, 2);
            KafkaConsumer<String, String> second = join(PASSING, "consumer", Offsets.TOPIC);
            commitOnceOwning(second, 1);
            awaitListedPartitions(PASSING, 2);
            leave(first);
            leave(second);
            await("the release", () -> membersAtBrokers(PASSING).isEmpty());
        }

        private void migrateBothWays() {
            KafkaConsumer<String, String> classic = join(MIGRATING, "classic", Offsets.TOPIC);
            commitOnceOwning(classic, 2);
            KafkaConsumer<String, String> modern = join(MIGRATING, "consumer", Offsets.TOPIC);
            commitOnceOwning(modern, 1);
            leave(modern);
            await(
                    "the downgrade",
                    () -> classic.assignment().size() == 2
                            && membersAtBrokers(MIGRATING).stream()
                                    .map(MemberDescription::consumerId)
                                    .toList()
                                    .equals(List.of(classic.groupMetadata().memberId())));
            leave(classic);
        }

        /** Automatic commits would renew the offsets that must outlive the retention. */
        private KafkaConsumer<String, String> join(String group, String protocol, String... topics) {
            KafkaConsumer<String, String> consumer = ClientSettings.at(gateway)
                    .inGroup(group, protocol)
                    .withoutAutoCommit()
                    .newConsumer();
            consumers.add(consumer);
            consumer.subscribe(List.of(topics));
            return consumer;
        }

        private void leave(KafkaConsumer<String, String> consumer) {
            consumers.remove(consumer);
            consumer.close();
        }

        private void commitOnceOwning(KafkaConsumer<String, String> consumer, int partitions) {
            await(partitions + " partitions", () -> consumer.assignment().size() == partitions);
            consumer.commitSync(consumer.assignment().stream()
                    .collect(Collectors.toMap(partition -> partition, partition -> new OffsetAndMetadata(0))));
        }

        private void awaitListedPartitions(String group, int count) {
            await(
                    "the claim's partitions",
                    () -> membersAtBrokers(group).stream()
                            .anyMatch(claim ->
                                    claim.assignment().topicPartitions().size() == count));
        }

        private void await(String what, Callable<Boolean> condition) {
            Awaitility.await(what + " on " + version)
                    .atMost(Duration.ofMinutes(2))
                    .pollInSameThread()
                    .until(() -> {
                        consumers.forEach(consumer -> consumer.poll(Duration.ofMillis(50)));
                        return condition.call();
                    });
        }

        private List<MemberDescription> membersAtBrokers(String group) throws ExecutionException, InterruptedException {
            return List.copyOf(atBrokers
                    .describeConsumerGroups(List.of(group))
                    .all()
                    .get()
                    .get(group)
                    .members());
        }

        private Set<String> topicsWithOffsets(String group) throws ExecutionException, InterruptedException {
            return atBrokers.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().keySet().stream()
                    .map(TopicPartition::topic)
                    .collect(Collectors.toSet());
        }

        @Override
        public void close() {
            consumers.forEach(KafkaConsumer::close);
            atBrokers.close();
        }
    }
}
