package io.muster.cluster.direct;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.DirectKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.CopyApplication;
import io.muster.support.Scheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A steady producer, and a group of each kind that reads its topic. It accounts for every record. */
final class DefaultApplications implements AutoCloseable {
    static final String JAVA = "java";
    static final String LIBRDKAFKA = "librdkafka";
    static final String CLASSIC = "classic";
    static final String STREAMS = "streams";
    static final List<String> CONSUMERS = List.of(JAVA, LIBRDKAFKA, CLASSIC);
    static final List<String> GROUPS = List.of(JAVA, LIBRDKAFKA, CLASSIC, STREAMS);
    static final Duration LIMIT = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger(DefaultApplications.class);
    private static final String TOPIC = "direct-input";
    private static final int PARTITIONS = 2;

    private final DirectKafka kafka;
    private final Path directory;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private final Scheduler writer = new Scheduler("writer");
    private final List<CompletableFuture<RecordMetadata>> sent = new CopyOnWriteArrayList<>();
    private final Map<String, Deque<DefaultConsumer>> consumers = new TreeMap<>();
    private final Map<String, Long> highestCommits = new HashMap<>();
    private DefaultCounter counter;
    private int starts;

    /** The groups begin with committed offsets, so that {@code latest} may skip nothing. */
    DefaultApplications(DirectKafka kafka, String bootstrap, Path directory) throws Exception {
        this.kafka = kafka;
        this.directory = directory;
        this.admin = kafka.brokers().admin();
        kafka.createTopic(TOPIC, PARTITIONS);
        kafka.createTopic(STREAMS, 1);
        kafka.createTopic(STREAMS + "-KSTREAM-AGGREGATE-STATE-STORE-0000000001-changelog", PARTITIONS);
        // So a transaction's offsets pass Muster, and its EndTxn does not.
        kafka.createTopic("__transaction_state", DirectKafka.OFFSETS_PARTITIONS);
        for (String group : CONSUMERS) {
            admin.alterConsumerGroupOffsets(
                            group,
                            IntStream.range(0, PARTITIONS)
                                    .boxed()
                                    .collect(Collectors.toMap(
                                            each -> new TopicPartition(TOPIC, each), each -> new OffsetAndMetadata(0))))
                    .all()
                    .get();
            consumers.put(group, new ArrayDeque<>(List.of(start(group, bootstrap))));
        }
        counter = startCounter(bootstrap);
        producer = ClientSettings.at(kafka.bootstrap()).newProducer();
        writer.every(100, this::write);
    }

    private static DefaultConsumer start(String group, String bootstrap) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                group,
                "group.protocol",
                group.equals(CLASSIC) ? "classic" : "consumer");
        return group.equals(LIBRDKAFKA)
                ? DefaultConsumer.OnLibrdkafka.start(TOPIC, config)
                : new DefaultConsumer.OnJava(TOPIC, config);
    }

    private DefaultCounter startCounter(String bootstrap) {
        return new DefaultCounter(bootstrap, STREAMS, TOPIC, directory.resolve("state-" + starts++));
    }

    private void write() {
        CompletableFuture<RecordMetadata> stored = new CompletableFuture<>();
        var _ = producer.send(
                new ProducerRecord<>(TOPIC, sent.size() % PARTITIONS, Integer.toString(sent.size()), ""),
                (place, failure) -> {
                    if (failure == null) {
                        stored.complete(place);
                    } else {
                        stored.completeExceptionally(failure);
                    }
                });
        sent.add(stored);
    }

    /** Gives each group a new member, and stops the old one once the new consumers read beside it. */
    void rollTo(String bootstrap) {
        List<DefaultConsumer> old = CONSUMERS.stream().map(this::consumer).toList();
        try (DefaultCounter oldCounter = counter) {
            CONSUMERS.forEach(group -> consumers.get(group).add(start(group, bootstrap)));
            counter = startCounter(bootstrap);
            await("the new members read")
                    .atMost(LIMIT)
                    .until(() -> CONSUMERS.stream()
                            .noneMatch(group -> consumer(group).read().isEmpty()));
            assertThat(oldCounter.failures()).isEmpty();
        } finally {
            old.forEach(DefaultConsumer::close);
        }
    }

    /** As a supervisor does with an application that has ended. */
    void restart(String group) {
        if (group.equals(STREAMS)) {
            restartStreamsAround(() -> {});
        } else {
            consumer(group).close();
            consumers.get(group).add(start(group, kafka.bootstrap()));
        }
    }

    /**
     * Without a coordinator, Streams can let two commits in a row time out, and then fail to notice the second. That ends it, also without
     * Muster. No other error may.
     */
    void restartStreamsIfItsCommitTimedOut() {
        int count = sent.size();
        await("Streams commits or ends")
                .atMost(LIMIT)
                .until(() -> !counter.failures().isEmpty() || committed(STREAMS) > count);
        if (!counter.failures().isEmpty()) {
            assertThat(counter.failures())
                    .singleElement()
                    .asString()
                    .contains("`send` because the previous call to `commitTransaction` timed out");
            restart(STREAMS);
        }
    }

    /** No transaction is open during the step. */
    void restartStreamsAround(Runnable step) {
        counter.close();
        step.run();
        counter = startCounter(kafka.bootstrap());
    }

    private DefaultConsumer consumer(String group) {
        return consumers.get(group).getLast();
    }

    /** The errors that have ended the group's newest member. */
    List<String> failures(String group) {
        return group.equals(STREAMS) ? counter.failures() : consumer(group).failures();
    }

    private List<String> read(String group) {
        return consumers.get(group).stream()
                .flatMap(each -> each.read().stream())
                .toList();
    }

    /** Waits until the consumers have read what has been sent by now. */
    void awaitRead() {
        List<String> places = sent.stream()
                .map(CompletableFuture::join)
                .map(each -> each.partition() + " " + each.offset())
                .toList();
        for (String group : CONSUMERS) {
            whileRunning(group, "reads").until(() -> new HashSet<>(read(group)).containsAll(places));
        }
    }

    /** Waits until all groups have also committed that, and checks that Streams has counted each record once. */
    void awaitCommitted(String after) {
        int count = sent.size();
        awaitRead();
        for (String group : GROUPS) {
            whileRunning(group, "commits after " + after).until(() -> committed(group) > count);
        }
        whileRunning(STREAMS, "counts").untilAsserted(() -> {
            Map<String, Integer> counts = CopyApplication.output(kafka.brokers().bootstrap(), STREAMS);
            assertThat(IntStream.range(0, count).mapToObj(key -> counts.get(Integer.toString(key))))
                    .allMatch(Integer.valueOf(1)::equals);
        });
        LOG.info(
                "after {}: {} records, of which {} were read again by {}",
                after,
                count,
                CONSUMERS.stream()
                        .map(this::read)
                        .map(all -> all.size() - new HashSet<>(all).size())
                        .toList(),
                CONSUMERS);
    }

    private ConditionFactory whileRunning(String group, String what) {
        return await(group + " " + what)
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(300))
                .pollDelay(Duration.ZERO)
                .failFast(() -> assertThat(failures(group)).as(group).isEmpty());
    }

    /** The sum of the group's offsets at the brokers. Fails if it was higher before. */
    long committed(String group) throws Exception {
        long sum = sumOfOffsets(group);
        assertThat(sum).as("the offsets of %s", group).isEqualTo(highestCommits.merge(group, sum, Math::max));
        return sum;
    }

    /**
     * Waits until librdkafka has sent the commits that it queued without a coordinator. It retries each by itself, so a loading broker
     * stores them out of order, also without Muster. A retry can follow the first new commit, so this waits for two. Meanwhile no offset
     * may fall below those from before the outage.
     */
    void awaitQueuedCommitsOfLibrdkafka() {
        for (int commits = 0; commits < 2; commits++) {
            int count = sent.size();
            whileRunning(LIBRDKAFKA, "sends its queued commits").until(() -> {
                long sum = sumOfOffsets(LIBRDKAFKA);
                assertThat(sum).isGreaterThanOrEqualTo(highestCommits.get(LIBRDKAFKA));
                return sum > count;
            });
        }
    }

    private long sumOfOffsets(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().values().stream()
                .mapToLong(OffsetAndMetadata::offset)
                .sum();
    }

    /** Fails if a member of these groups has lost its session, or a record was read twice. */
    void assertUndisturbed(List<String> groups) {
        for (String group : groups) {
            assertThat(consumers.get(group))
                    .as("partitions that %s has lost", group)
                    .extracting(DefaultConsumer::lost)
                    .containsOnly(0);
            assertThat(read(group)).as(group).doesNotHaveDuplicates();
        }
    }

    @Override
    public void close() {
        try (admin;
                producer) {
            writer.closeAndWait();
            counter.close();
            CONSUMERS.forEach(group -> consumer(group).close());
        }
    }
}
