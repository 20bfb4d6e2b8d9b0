package io.muster.cluster.streams;

import io.muster.cluster.kit.DigitCounter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/**
 * Streams applications that use a gateway only where they must. Each counts numbers by their last digit, if a global table has that
 * digit. Its state is large and its other records are small, so a gateway's traffic shows which way the state went.
 */
public final class DirectCounter {
    /** An application gets its second instance, which has no state, when it has counted this many numbers. */
    static final int FIRST_NUMBERS = 100;

    /** The size of each record in the changelog. */
    static final int STATE_BYTES = 100_000;

    /** The settings that docs/clients.md gives for each guarantee. */
    enum Guarantee {
        AT_LEAST_ONCE,
        EXACTLY_ONCE;

        private Map<String, String> settings(String brokers, String gateway) {
            return switch (this) {
                case AT_LEAST_ONCE -> Map.of("bootstrap.servers", brokers, "main.consumer.bootstrap.servers", gateway);
                case EXACTLY_ONCE ->
                    Map.of(
                            "processing.guarantee", "exactly_once_v2",
                            "producer.transaction.timeout.ms", "60000",
                            "bootstrap.servers", gateway,
                            "restore.consumer.bootstrap.servers", brokers,
                            "global.consumer.bootstrap.servers", brokers);
            };
        }
    }

    private DirectCounter() {}

    static String id(String release, Guarantee guarantee) {
        return "direct-" + release.replace('.', '-') + "-" + guarantee.name().replace('_', '-');
    }

    /**
     * Runs an application of each guarantee, and ends at any failure.
     *
     * @param args the Streams version, the state directory, the brokers, the input, the global table, and a gateway for each guarantee
     */
    public static void main(String[] args) {
        System.out.println(
                KafkaStreams.class.getProtectionDomain().getCodeSource().getLocation());
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> halt(failure));
        run(args, Guarantee.AT_LEAST_ONCE, args[5]);
        run(args, Guarantee.EXACTLY_ONCE, args[6]);
    }

    private static void run(String[] args, Guarantee guarantee, String gateway) {
        String id = id(args[0], guarantee);
        Map<String, String> settings = guarantee.settings(args[2], gateway);
        CountDownLatch counted = new CountDownLatch(FIRST_NUMBERS);
        Runnable instances = () -> {
            start(topology(id, args[3], args[4], counted), id, Path.of(args[1], id + "-a"), settings);
            try {
                counted.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            start(topology(id, args[3], args[4], counted), id, Path.of(args[1], id + "-b"), settings);
        };
        new Thread(instances, id).start();
    }

    private static void start(Topology topology, String id, Path stateDir, Map<String, String> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, id);
        config.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, "streams");
        config.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        config.put(StreamsConfig.STATE_DIR_CONFIG, stateDir.toString());
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        KafkaStreams streams = new KafkaStreams(topology, new StreamsConfig(config));
        streams.setUncaughtExceptionHandler(DirectCounter::halt);
        streams.start();
    }

    private static StreamThreadExceptionResponse halt(Throwable failure) {
        failure.printStackTrace();
        Runtime.getRuntime().halt(1);
        return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
    }

    private static Topology topology(String id, String input, String table, CountDownLatch counted) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(input)
                .selectKey((key, number) -> number.substring(number.length() - 1))
                .join(builder.<String, String>globalTable(table), (digit, number) -> digit, (number, row) -> number)
                .groupByKey()
                .aggregate(
                        () -> "0",
                        (digit, number, count) -> Integer.parseInt(count.strip()) + 1 + " ".repeat(STATE_BYTES))
                .toStream()
                .mapValues(count -> count.strip())
                .peek((digit, count) -> counted.countDown())
                .to(DigitCounter.output(id));
        return builder.build();
    }
}
