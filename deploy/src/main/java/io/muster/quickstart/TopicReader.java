package io.muster.quickstart;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads what is committed in a topic from its beginning, without a group. Not thread-safe. */
final class TopicReader<V> implements AutoCloseable {
    private final KafkaConsumer<String, V> consumer;
    private final List<TopicPartition> partitions;

    TopicReader(Map<String, Object> client, String topic, int partitionCount, Deserializer<V> values) {
        Map<String, Object> config = new HashMap<>(client);
        config.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
        // Closing and reading the end offsets both wait for the fetch that is under way.
        config.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 100);
        this.consumer = new KafkaConsumer<>(config, new StringDeserializer(), values);
        this.partitions = IntStream.range(0, partitionCount)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
    }

    /** Delivers the records that arrived since the last call, waiting at most this long. */
    void poll(Duration timeout, BiConsumer<String, V> visitor) {
        consumer.poll(timeout).forEach(record -> visitor.accept(record.key(), record.value()));
    }

    /** Whether everything that is committed in the topic now was handed over. */
    boolean atEnd() {
        return consumer.endOffsets(partitions).entrySet().stream()
                .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
    }

    /** Whether the record at this offset was delivered. */
    boolean hasRead(TopicPartition partition, long offset) {
        return consumer.position(partition) > offset;
    }

    @Override
    public void close() {
        consumer.close();
    }
}
