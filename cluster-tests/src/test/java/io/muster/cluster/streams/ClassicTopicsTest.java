package io.muster.cluster.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.state.Stores;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * In a long chain of subtopologies, the classic protocol gives some repartition topics fewer partitions than KIP-1071 derives
 * (KAFKA-19570). The application must go on with those topics.
 */
@Tag("full")
class ClassicTopicsTest {
    private static final String ID = "classic-topics";
    private static final int SUBTOPOLOGIES = 20;
    private static final int FIRST_PARTITIONS = 3;
    private static final int KEYS = 20;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.of(KafkaVersion.V3_9));

    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    @TempDir
    private Path stateDir;

    @Test
    void application_goesOnWithTheRepartitionTopicsOfTheClassicProtocol() throws Exception {
        String brokers = KAFKA.brokers().bootstrap();
        try (MusterCluster muster = MusterCluster.startOne(
                        KAFKA.brokers(),
                        "coordinator:\n  streams:\n    heartbeatInterval: 500ms\n    minHeartbeatInterval: 500ms\n    initialRebalanceDelay: 0ms\n");
                NumberedTopic first = new NumberedTopic(brokers, ID + "-first", FIRST_PARTITIONS);
                NumberedTopic second = new NumberedTopic(brokers, ID + "-second", 1);
                NumberedTopic third = new NumberedTopic(brokers, ID + "-third", 2)) {
            // Given
            List<NumberedTopic> sources = List.of(first, second, third);
            countOneRound(muster, "classic", sources, 3);
            List<Integer> created = repartitionCounts(brokers);
            assertThat(created)
                    .as("KIP-1071 derives %d for all", FIRST_PARTITIONS)
                    .anyMatch(count -> count < FIRST_PARTITIONS);

            // When
            countOneRound(muster, "streams", sources, 6);

            // Then
            assertThat(repartitionCounts(brokers)).isEqualTo(created);
        }
    }

    /** Runs an instance until it has counted one more record per key from each source. */
    private void countOneRound(MusterCluster muster, String protocol, List<NumberedTopic> sources, long expected) {
        sources.forEach(source -> source.write(KEYS));
        try (KafkaStreams instance = new KafkaStreams(topology(sources), config(muster.bootstrap(), protocol))) {
            instance.start();
            Awaitility.await("the counts with the " + protocol + " protocol")
                    .atMost(Duration.ofSeconds(90))
                    .failFast(() -> assertThat(instance.state()).isNotEqualTo(KafkaStreams.State.ERROR))
                    .untilAsserted(
                            () -> assertThat(counts.values()).hasSize(KEYS).containsOnly(expected));
            instance.close(CloseOptions.groupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP));
        }
    }

    /** The narrower sources come in half-way and near the end. */
    private Topology topology(List<NumberedTopic> sources) {
        StreamsBuilder builder = new StreamsBuilder();
        Map<Integer, NumberedTopic> mergedAtStep = Map.of(10, sources.get(1), 16, sources.get(2));
        KStream<String, String> records = keyed(builder, sources.get(0));
        for (int step = 1; step < SUBTOPOLOGIES; step++) {
            NumberedTopic merged = mergedAtStep.get(step);
            records = records.repartition(Repartitioned.as("step" + step));
            records = merged == null ? records : records.merge(keyed(builder, merged));
        }
        records.groupByKey()
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream()
                .foreach(counts::put);
        return builder.build();
    }

    private static KStream<String, String> keyed(StreamsBuilder builder, NumberedTopic source) {
        return builder.<String, String>stream(source.name())
                .selectKey((key, number) -> "key-" + Integer.parseInt(number) % KEYS);
    }

    private Properties config(String bootstrap, String protocol) {
        Properties config = new Properties();
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, ID);
        config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        config.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, protocol);
        config.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        // Otherwise the streams protocol's client stalls each task that lacks a partition in one of its sources.
        config.put(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG, StreamsConfig.MAX_TASK_IDLE_MS_DISABLED);
        config.put(StreamsConfig.STATE_DIR_CONFIG, stateDir.toString());
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.producerPrefix("linger.ms"), 0);
        config.put(StreamsConfig.producerPrefix("max.in.flight.requests.per.connection"), 1);
        return config;
    }

    private static List<Integer> repartitionCounts(String brokers) throws ExecutionException, InterruptedException {
        List<String> names = IntStream.range(1, SUBTOPOLOGIES)
                .mapToObj(step -> ID + "-step" + step + "-repartition")
                .toList();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            var topics = admin.describeTopics(names).allTopicNames().get();
            return names.stream()
                    .map(topics::get)
                    .map(topic -> topic.partitions().size())
                    .toList();
        }
    }
}
