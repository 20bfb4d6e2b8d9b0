package io.muster.cluster.kit;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.awaitility.Awaitility;

/** Members of the new protocols that hold their partitions and do nothing else, for tools to look at. */
public final class IdleMembers {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private IdleMembers() {}

    /** Returns once it has partitions. It sends heartbeats without being polled. */
    public static KafkaConsumer<byte[], byte[]> consumer(String bootstrap, String group, String topic) {
        KafkaConsumer<byte[], byte[]> consumer =
                ClientSettings.at(bootstrap).inGroup(group, "consumer").newConsumer(new ByteArrayDeserializer());
        consumer.subscribe(List.of(topic));
        Awaitility.await().atMost(LIMIT).pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100));
            return !consumer.assignment().isEmpty();
        });
        return consumer;
    }

    /** Starts an application with one subtopology that reads all the topics. */
    public static KafkaStreams application(String bootstrap, String group, List<String> topics, Path stateDir) {
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream(topics).foreach((key, value) -> {});
        Properties config = new Properties();
        config.put("bootstrap.servers", bootstrap);
        config.put("application.id", group);
        config.put("group.protocol", "streams");
        config.put("state.dir", stateDir.toString());
        config.put("default.key.serde", Serdes.ByteArraySerde.class);
        config.put("default.value.serde", Serdes.ByteArraySerde.class);
        KafkaStreams application = new KafkaStreams(topology.build(), config);
        application.start();
        return application;
    }
}
