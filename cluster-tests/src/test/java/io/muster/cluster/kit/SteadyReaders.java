package io.muster.cluster.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.nodes.MusterCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * Writes to each partition of a topic ten times a second, directly on the brokers, and reads it through Muster. A Java consumer with
 * default settings always reads. Each {@link OtherClient} reads in a group of its own.
 */
public final class SteadyReaders implements AutoCloseable {

    private static final int PARTITIONS = 6;
    private static final Duration PERIOD = Duration.ofMillis(100);
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final List<OtherClient> others = OtherClient.installed();
    private final String topic;
    private final String brokers;
    private final SteadyProducer producer;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<String> modernGroups = new TreeSet<>();
    private final Map<String, ReadGaps> groups = new TreeMap<>();
    private final List<CompletableFuture<Void>> readers = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private final PollLoop javaReader;

    public SteadyReaders(KafkaBrokers brokers, MusterCluster muster, String topic)
            throws ExecutionException, InterruptedException, IOException {
        this.topic = topic;
        this.brokers = brokers.bootstrap();
        NumberedTopic.create(brokers.bootstrap(), topic, PARTITIONS, 1);
        this.producer = SteadyProducer.withFixedDelay(
                ClientSettings.at(brokers.bootstrap()).with("acks", "1"), PERIOD, this::write);
        this.javaReader = startJava(muster.bootstrap(), topic + "-java");
        for (OtherClient client : others) {
            startOther(client, muster.bootstrap());
        }
    }

    /** The groups that Muster coordinates. */
    public Set<String> groups() {
        return modernGroups;
    }

    /** Waits until every partition is read again. Returns each group's longest gap since the last call; fails if a consumer saw an error. */
    public Map<String, Duration> awaitReading() {
        long since = System.nanoTime() + Duration.ofSeconds(1).toNanos(); // Earlier records may have been buffered.
        await("every partition is read")
                .atMost(LIMIT)
                .failFast(() -> {
                    assertThat(processes).allMatch(Process::isAlive);
                    javaReader.assertNotFailed();
                    readers.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
                })
                .untilAsserted(() -> groups.forEach((group, gaps) ->
                        assertThat(gaps.partitionsReadSince(since)).as(group).isEqualTo(PARTITIONS)));
        Map<String, Duration> longest = new TreeMap<>();
        groups.forEach((group, gaps) -> longest.put(group, gaps.takeLongest()));
        return longest;
    }

    /** Waits until each group has committed further. A consumer without a coordinator reads on, but cannot do that. */
    public void awaitCommits() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            Map<String, Long> before = new TreeMap<>();
            for (String group : groups.keySet()) {
                before.put(group, committed(admin, group));
            }
            before.forEach((group, offsets) -> await(group + " commits")
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(committed(admin, group)).isGreaterThan(offsets)));
        }
    }

    private static long committed(Admin admin, String group) throws ExecutionException, InterruptedException {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().values().stream()
                .mapToLong(OffsetAndMetadata::offset)
                .sum();
    }

    private void write(SteadyProducer steady) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            steady.send(topic, partition, "", "");
        }
    }

    private PollLoop startJava(String bootstrap, String group) {
        modernGroups.add(group);
        ReadGaps gaps = addGroup(group);
        return PollLoop.start(
                group,
                ClientSettings.at(bootstrap).inGroup(group, "consumer")::newConsumer,
                consumer -> consumer.subscribe(List.of(topic)),
                consumer -> consumer.poll(PERIOD).forEach(record -> gaps.read(record.partition())));
    }

    private void startOther(OtherClient client, String bootstrap) throws IOException {
        String group = topic + "-" + client.name();
        if (client.modern()) {
            modernGroups.add(group);
        }
        Process process = client.process(bootstrap, group, topic).start();
        processes.add(process);
        ReadGaps gaps = addGroup(group);
        readers.add(CompletableFuture.runAsync(
                () -> process.inputReader(StandardCharsets.UTF_8).lines().forEach(line -> {
                    assertThat(line).as("what %s has polled", client.name()).containsOnlyDigits();
                    gaps.read(Integer.parseInt(line));
                }),
                threads));
    }

    private ReadGaps addGroup(String group) {
        ReadGaps gaps = new ReadGaps();
        groups.put(group, gaps);
        return gaps;
    }

    @Override
    public void close() {
        javaReader.stop();
        processes.forEach(Process::destroyForcibly);
        threads.shutdown();
        producer.close();
        await("the readers have ended").atMost(LIMIT).until(() -> threads.isTerminated() && javaReader.hasEnded());
    }
}
