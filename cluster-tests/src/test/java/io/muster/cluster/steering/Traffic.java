package io.muster.cluster.steering;

import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.kit.SteadyProducer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Writes to each partition of two topics twenty times a second, directly on the brokers. */
final class Traffic implements AutoCloseable {
    static final String POISON = "poison";
    static final List<String> TOPICS = List.of("steered-orders", "steered-audit");
    static final List<TopicPartition> PARTITIONS = TOPICS.stream()
            .flatMap(topic -> List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1)).stream())
            .toList();

    private final SteadyProducer producer;

    Traffic(String brokers) throws ExecutionException, InterruptedException {
        for (String topic : TOPICS) {
            NumberedTopic.create(brokers, topic, 2, 1);
        }
        producer = SteadyProducer.withFixedDelay(ClientSettings.at(brokers), Duration.ofMillis(50), steady -> {
            for (TopicPartition partition : PARTITIONS) {
                steady.send(partition.topic(), partition.partition(), "key", "");
            }
        });
    }

    /** Returns the record's offset. */
    long write(TopicPartition partition, String value) {
        try {
            return producer.send(partition.topic(), partition.partition(), "key", value)
                    .get()
                    .offset();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Writes one more record to each partition, and returns their offsets. */
    Map<TopicPartition, Long> mark(List<TopicPartition> partitions) {
        return partitions.stream().collect(Collectors.toMap(Function.identity(), each -> write(each, "")));
    }

    @Override
    public void close() {
        producer.close();
    }
}
