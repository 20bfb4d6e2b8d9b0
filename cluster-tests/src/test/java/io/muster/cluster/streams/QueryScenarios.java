package io.muster.cluster.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.Stores;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * Instances of one application that look keys up at each other. They run in a JVM of their own, and use only what each {@link
 * StreamsRelease} has. Nothing listens at their endpoints: the port only names an instance.
 */
public final class QueryScenarios {
    static final int PARTITIONS = 8;
    static final List<String> KEYS =
            IntStream.range(0, 80).mapToObj(number -> "key-" + number).toList();

    private static final String STORE = "latest";

    private final String bootstrap;
    private final String id;
    private final Path stateDir;
    private final Map<Integer, KafkaStreams> byPort = new ConcurrentSkipListMap<>();

    private QueryScenarios(String bootstrap, String id, Path stateDir) {
        this.bootstrap = bootstrap;
        this.id = id;
        this.stateDir = stateDir;
    }

    /**
     * Exits with 0 if all checks hold. Each application reads the topic that has its id as name.
     *
     * @param args the bootstrap servers, the state directory, the id of an application whose topic has {@link #KEYS} in {@link
     *     #PARTITIONS} partitions, and that of one whose topic has one partition
     */
    public static void main(String[] args) {
        // The applications' threads would keep the process alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        new QueryScenarios(args[0], args[2], Path.of(args[1])).scaleOutWithTwoThreadsEach();
        new QueryScenarios(args[0], args[3], Path.of(args[1])).standbyHostLeaves();
        Runtime.getRuntime().halt(0);
    }

    private void scaleOutWithTwoThreadsEach() {
        start(1, 2);
        await("all keys are found at one instance").untilAsserted(this::assertAllKeysAreFound);

        KafkaStreams second = start(2, 2);
        await("all keys are found after the scale-out")
                .failFast(this::assertNoLookUpNamesAWrongPartition)
                .untilAsserted(() -> {
                    assertThat(activeTasks(second)).isEqualTo(PARTITIONS / 2);
                    assertAllKeysAreFound();
                });
    }

    private void standbyHostLeaves() {
        KafkaStreams owner = start(1, 1);
        await("the first instance has the task").until(() -> activeTasks(owner) == 1);
        KafkaStreams standby = start(2, 1);
        await("the standby's host is named")
                .untilAsserted(
                        () -> assertThat(locate(owner, "key").standbyHosts()).hasSize(1));

        standby.close();
        await("the host that has left is gone").untilAsserted(() -> {
            assertThat(locate(owner, "key").standbyHosts()).isEmpty();
            assertThat(owner.metadataForAllStreamsClients()).hasSize(1);
        });
    }

    private void assertNoLookUpNamesAWrongPartition() {
        for (KafkaStreams asked : byPort.values()) {
            for (String key : KEYS) {
                int partition = Utils.toPositive(Utils.murmur2(key.getBytes(StandardCharsets.UTF_8))) % PARTITIONS;
                assertThat(locate(asked, key).partition())
                        .as("the partition of %s", key)
                        .isIn(partition, KeyQueryMetadata.NOT_AVAILABLE.partition());
            }
        }
    }

    private void assertAllKeysAreFound() {
        byPort.forEach((port, asked) -> assertThat(KEYS).allMatch(key -> isFound(asked, key), "found from " + port));
    }

    private boolean isFound(KafkaStreams asked, String key) {
        KeyQueryMetadata where = locate(asked, key);
        KafkaStreams host = byPort.get(where.activeHost().port());
        var query = StoreQueryParameters.fromNameAndType(STORE, QueryableStoreTypes.<String, String>keyValueStore());
        try {
            return host != null
                    && host.store(query.withPartition(where.partition())).get(key) != null;
        } catch (InvalidStateStoreException notYet) {
            return false;
        }
    }

    private static KeyQueryMetadata locate(KafkaStreams asked, String key) {
        return asked.queryMetadataForKey(STORE, key, new StringSerializer());
    }

    private static int activeTasks(KafkaStreams instance) {
        return instance.metadataForLocalThreads().stream()
                .mapToInt(thread -> thread.activeTasks().size())
                .sum();
    }

    private KafkaStreams start(int port, int threads) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table(id, Materialized.<String, String>as(Stores.inMemoryKeyValueStore(STORE)));
        Properties config = new Properties();
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, id);
        config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        config.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, "streams");
        config.put(StreamsConfig.APPLICATION_SERVER_CONFIG, "127.0.0.1:" + port);
        config.put(StreamsConfig.NUM_STREAM_THREADS_CONFIG, threads);
        config.put(
                StreamsConfig.STATE_DIR_CONFIG, stateDir.resolve("port-" + port).toString());
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        KafkaStreams streams = new KafkaStreams(builder.build(), config);
        streams.start();
        byPort.put(port, streams);
        return streams;
    }

    /** Looks many times within one heartbeat interval. */
    private static ConditionFactory await(String what) {
        return Awaitility.await(what)
                .atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(50))
                .pollInSameThread();
    }
}
