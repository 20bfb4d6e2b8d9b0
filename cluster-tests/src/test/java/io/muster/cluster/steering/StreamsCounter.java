package io.muster.cluster.steering;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/** A Streams application that counts each topic in a subtopology of its own. The poison record ends its thread, and each replacement. */
final class StreamsCounter implements Application {
    private final String groupId;
    private final KafkaStreams streams;
    private final Queue<Processed> processed = new ConcurrentLinkedQueue<>();
    private final Queue<TopicPartition> revoked = new ConcurrentLinkedQueue<>();
    private volatile boolean poisoned;

    StreamsCounter(String bootstrap, String groupId, Path stateDir) {
        this.groupId = groupId;
        Topology topology = new Topology();
        for (String topic : Traffic.TOPICS) {
            topology.addSource(topic, topic)
                    .addProcessor(topic + "-count", () -> new Count(topic), topic)
                    .addStateStore(
                            Stores.keyValueStoreBuilder(
                                    Stores.inMemoryKeyValueStore(topic), Serdes.String(), Serdes.Long()),
                            topic + "-count");
        }
        this.streams = new KafkaStreams(
                topology,
                new StreamsConfig(Map.of(
                        StreamsConfig.APPLICATION_ID_CONFIG,
                        groupId,
                        StreamsConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrap,
                        StreamsConfig.GROUP_PROTOCOL_CONFIG,
                        "streams",
                        StreamsConfig.STATE_DIR_CONFIG,
                        stateDir.toString(),
                        StreamsConfig.COMMIT_INTERVAL_MS_CONFIG,
                        200,
                        StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG,
                        Serdes.StringSerde.class,
                        StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG,
                        Serdes.StringSerde.class)));
        streams.setUncaughtExceptionHandler(thrown -> StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
    }

    private final class Count extends ContextualProcessor<String, String, Void, Void> {
        private final String topic;

        Count(String topic) {
            this.topic = topic;
        }

        @Override
        public void process(Record<String, String> record) {
            if (record.value().equals(Traffic.POISON)) {
                poisoned = true;
                throw new IllegalArgumentException("a poison record");
            }
            KeyValueStore<String, Long> counts = context().getStateStore(topic);
            counts.put(record.key(), Objects.requireNonNullElse(counts.get(record.key()), 0L) + 1);
            RecordMetadata source = context().recordMetadata().orElseThrow();
            processed.add(new Processed(partition(), source.offset(), System.nanoTime()));
        }

        /** Streams closes the processors of a task that is no longer active. */
        @Override
        public void close() {
            revoked.add(partition());
        }

        private TopicPartition partition() {
            return new TopicPartition(topic, context().taskId().partition());
        }
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public List<Processed> processed() {
        return List.copyOf(processed);
    }

    @Override
    public boolean isPoisoned() {
        return poisoned;
    }

    @Override
    public List<TopicPartition> revoked() {
        return List.copyOf(revoked);
    }

    @Override
    public void close() {
        if (!streams.close(Duration.ofSeconds(20))) {
            throw new IllegalStateException("the application did not stop");
        }
    }
}
