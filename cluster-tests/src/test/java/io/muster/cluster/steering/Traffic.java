package io.muster.cluster.steering;

import io.muster.cluster.clients.NumberedTopic;
import io.muster.cluster.kit.ClientSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;

/** Writes to each partition of two topics twenty times a second, directly on the brokers. */
final class Traffic implements AutoCloseable {
    static final String POISON = "poison";
    static final List<String> TOPICS = List.of("steered-orders", "steered-audit");
    static final List<TopicPartition> PARTITIONS = TOPICS.stream()
            .flatMap(topic -> List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1)).stream())
            .toList();

    private static final int PERIOD_MILLIS = 50;

    private final KafkaProducer<String, String> producer;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

    Traffic(String brokers) throws ExecutionException, InterruptedException {
        for (String topic : TOPICS) {
            NumberedTopic.create(brokers, topic, 2, 1);
        }
        producer = ClientSettings.at(brokers).newProducer();
        var unused = thread.scheduleWithFixedDelay(this::writeToAll, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void writeToAll() {
        for (TopicPartition partition : PARTITIONS) {
            var unused = producer.send(record(partition, ""));
        }
    }

    /** Returns the record's offset. */
    long write(TopicPartition partition, String value) {
        try {
            return producer.send(record(partition, value)).get().offset();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Writes one more record to each partition, and returns their offsets. */
    Map<TopicPartition, Long> mark(List<TopicPartition> partitions) {
        return partitions.stream().collect(Collectors.toMap(Function.identity(), each -> write(each, "")));
    }

    private static ProducerRecord<String, String> record(TopicPartition partition, String value) {
        return new ProducerRecord<>(partition.topic(), partition.partition(), "key", value);
    }

    @Override
    public void close() {
        thread.shutdown();
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(thread::isTerminated);
        producer.close();
    }
}
