package io.muster.bench.servers;

import io.muster.bench.load.LoadTopic;
import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A Kafka cluster under measurement, with the topics that scenarios make on it. */
public final class MeasuredKafka implements AutoCloseable {
    static final String INITIAL_DELAY = "group.initial.rebalance.delay.ms";

    private static final int TOPICS_AT_ONCE = 1_000;

    private final String name;
    private final KafkaBrokers brokers;
    private final Admin admin;
    private final List<String> topics = new ArrayList<>();

    MeasuredKafka(String name, KafkaSetup setup) {
        this.name = name;
        this.brokers = KafkaBrokers.start(setup
                // Kafka's default, which the tests turn off.
                .property(INITIAL_DELAY, setup.properties().getOrDefault(INITIAL_DELAY, "3000"))
                // A deleted topic's files would otherwise go a minute later, during another measurement.
                .property("log.segment.delete.delay.ms", "0"));
        this.admin = Admin.create(Map.of("bootstrap.servers", brokers.bootstrap()));
    }

    public Contender contender() {
        return new Contender(
                name, brokers.bootstrap(), ids().mapToObj(this::process).toList());
    }

    /** What ends a broker's process, as SIGTERM or as {@code kill -9} does, and waits for that. */
    public Runnable brokerEnd(int id, boolean orderly) {
        ProcessHandle process = process(id);
        return () -> {
            if (orderly) {
                process.destroy();
                process.onExit().join();
            }
            brokers.kill(id);
        };
    }

    /** The id of the broker that coordinates a consumer group. */
    public int coordinatorOf(String groupId) throws ExecutionException, InterruptedException {
        return admin.describeConsumerGroups(List.of(groupId))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .coordinator()
                .id();
    }

    private ProcessHandle process(int id) {
        return ProcessHandle.of(brokers.pid(id))
                .orElseThrow(() -> new IllegalStateException("broker " + id + " has ended"));
    }

    /** Returns when every partition has its log. A topic has one replica, since a coordinator sees only its metadata. */
    public LoadTopic createTopic(int partitions) throws ExecutionException, InterruptedException {
        return createTopic(partitions, 1);
    }

    /** For records that must flow while a broker is down. */
    public LoadTopic createTopic(int partitions, int replicas) throws ExecutionException, InterruptedException {
        String topic = "benchmark-" + Uuid.randomUuid();
        Uuid id = admin.createTopics(List.of(new NewTopic(topic, partitions, (short) replicas)))
                .topicId(topic)
                .get();
        topics.add(topic);
        awaitLogs(IntStream.range(0, partitions).mapToObj(number -> new TopicPartition(topic, number)));
        return new LoadTopic(topic, id, partitions);
    }

    /** Topics of one partition that nobody reads. They stay until the cluster ends. */
    public void createIdleTopics(int count) throws ExecutionException, InterruptedException {
        for (int first = 0; first < count; first += TOPICS_AT_ONCE) {
            List<NewTopic> some = IntStream.range(first, Math.min(count, first + TOPICS_AT_ONCE))
                    .mapToObj(number -> new NewTopic("benchmark-idle-" + number, 1, (short) 1))
                    .toList();
            admin.createTopics(some).all().get();
            awaitLogs(some.stream().map(topic -> new TopicPartition(topic.name(), 0)));
        }
    }

    private void awaitLogs(Stream<TopicPartition> partitions) {
        Map<TopicPartition, OffsetSpec> ends =
                partitions.collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
        await("the logs of new topics")
                .until(() -> admin.listOffsets(ends).all().get().size() == ends.size());
    }

    /** Deletes all that {@link #createTopic} has made. */
    public void deleteTopics() throws ExecutionException, InterruptedException {
        admin.deleteTopics(List.copyOf(topics)).all().get();
        topics.clear();
    }

    /** Starts the brokers that have ended, and waits until each coordinates its share of the groups again. */
    public void recover() {
        for (int id : ids().toArray()) {
            if (ProcessHandle.of(brokers.pid(id)).isEmpty()) {
                brokers.restart(id);
                await("broker " + id + " to catch up").until(this::electPreferredCoordinators);
            }
        }
    }

    public KafkaBrokers brokers() {
        return brokers;
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
        brokers.close();
    }

    private boolean electPreferredCoordinators() throws ExecutionException, InterruptedException {
        List<TopicPartitionInfo> partitions =
                admin.describeTopics(List.of(Topic.GROUP_METADATA_TOPIC_NAME)).allTopicNames().get().values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .toList();
        if (partitions.stream().anyMatch(partition -> partition.isr().size() < brokers.count())) {
            return false;
        }
        brokers.electPreferredLeaders();
        return partitions.stream()
                .allMatch(partition -> partition.replicas().get(0).equals(partition.leader()));
    }

    private IntStream ids() {
        return IntStream.range(0, brokers.count());
    }

    private static ConditionFactory await(String what) {
        return Awaitility.await(what)
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .ignoreException(ExecutionException.class);
    }
}
