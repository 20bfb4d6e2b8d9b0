package io.muster.cluster.kit;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Constructs consumers and producers. Whatever a test does not set has Kafka's default. Immutable, and a later value replaces an earlier one. */
public final class ClientSettings {
    private static final Map<String, Object> SHORT_TIMEOUTS = Map.of(
            "request.timeout.ms", 4_000,
            "socket.connection.setup.timeout.ms", 2_000,
            "socket.connection.setup.timeout.max.ms", 4_000);

    private final Map<String, Object> values;

    private ClientSettings(Map<String, ?> values) {
        this.values = new HashMap<>(values);
    }

    public static ClientSettings at(String bootstrap) {
        return of(Map.of("bootstrap.servers", bootstrap));
    }

    public static ClientSettings of(Map<String, ?> values) {
        return new ClientSettings(values);
    }

    public ClientSettings with(String key, Object value) {
        return withAll(Map.of(key, value));
    }

    public ClientSettings withAll(Map<String, ?> more) {
        ClientSettings copy = new ClientSettings(values);
        copy.values.putAll(more);
        return copy;
    }

    /** @param protocol {@code consumer} or {@code classic} */
    public ClientSettings inGroup(String groupId, String protocol) {
        return with("group.id", groupId).with("group.protocol", protocol);
    }

    public ClientSettings fromEarliest() {
        return with("auto.offset.reset", "earliest");
    }

    public ClientSettings withoutAutoCommit() {
        return with("enable.auto.commit", false);
    }

    /** The client tries another broker long before Kafka's 30 s, because one may stand still. Timeouts that are set already stay. */
    public ClientSettings withShortTimeouts() {
        return of(SHORT_TIMEOUTS).withAll(values);
    }

    /** A consumer of strings. */
    public KafkaConsumer<String, String> newConsumer() {
        return newConsumer(new StringDeserializer());
    }

    public <T> KafkaConsumer<T, T> newConsumer(Deserializer<T> keysAndValues) {
        return new KafkaConsumer<>(values, keysAndValues, keysAndValues);
    }

    /** A producer of strings. */
    public KafkaProducer<String, String> newProducer() {
        return newProducer(new StringSerializer());
    }

    public <T> KafkaProducer<T, T> newProducer(Serializer<T> keysAndValues) {
        return new KafkaProducer<>(values, keysAndValues, keysAndValues);
    }
}
