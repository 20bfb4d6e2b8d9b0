package io.muster.cluster.kit;

import io.muster.cluster.kafka.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/**
 * A Streams application that counts numbers by their last digit, exactly once, through a repartition topic and a RocksDB store. It
 * writes every count from 1 on, and uses only what each {@link StreamsRelease} has.
 */
public final class DigitCounter {
    private DigitCounter() {}

    /** Starts an instance in a JVM of its own, which prints where its Streams jar is and ends at any failure. */
    public static ChildProcess start(StreamsRelease release, String bootstrap, String id, String name, Path stateDir)
            throws IOException {
        return start(release.classPath(), bootstrap, id, name, stateDir);
    }

    public static ChildProcess start(String classPath, String bootstrap, String id, String name, Path stateDir)
            throws IOException {
        Path log = Path.of("target", "instances", id + "-" + name + ".log");
        Files.deleteIfExists(log);
        return ChildProcess.start(
                "instance " + name,
                log,
                List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + stateDir),
                classPath,
                List.of(
                        DigitCounter.class.getName(),
                        bootstrap,
                        id,
                        stateDir.resolve(name).toString()));
    }

    public static String input(String id) {
        return id + "-numbers";
    }

    public static String output(String id) {
        return id + "-counts";
    }

    /** @param args the bootstrap servers, the application id and the state directory */
    public static void main(String[] args) {
        System.out.println(
                KafkaStreams.class.getProtectionDomain().getCodeSource().getLocation());
        KafkaStreams streams = new KafkaStreams(topology(args[1]), config(args[0], args[1], args[2]));
        streams.setUncaughtExceptionHandler(failure -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
    }

    /** An instance with the classic protocol in this JVM, not started yet. */
    public static KafkaStreams classic(String bootstrap, String id, Path stateDir) {
        Properties config = config(bootstrap, id, stateDir.toString());
        config.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, "classic");
        return new KafkaStreams(topology(id), config);
    }

    private static Topology topology(String id) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(input(id))
                .groupBy((key, number) -> number.substring(number.length() - 1))
                .count()
                .toStream()
                .mapValues(count -> count.toString())
                .to(output(id));
        return builder.build();
    }

    private static Properties config(String bootstrap, String id, String stateDir) {
        Properties config = new Properties();
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, id);
        config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        config.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, "streams");
        config.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        config.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        config.put(StreamsConfig.STATE_DIR_CONFIG, stateDir);
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.producerPrefix("transaction.timeout.ms"), 60_000);
        return config;
    }
}
