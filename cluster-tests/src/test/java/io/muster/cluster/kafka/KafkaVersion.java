package io.muster.cluster.kafka;

import io.muster.quickstart.KafkaJars;
import io.muster.quickstart.TetheredMain;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The versions of Apache Kafka that stand upstream in tests. */
public enum KafkaVersion {
    /** On the tests' own class path. */
    V4_4,
    /** On a class path of its own, written by the build. */
    V3_9,
    /** The oldest that Muster supports. Fetched on first use, so not for the first tier. */
    V3_0,
    /** Stands for a Kafka-compatible broker without topic ids and batched group requests. Fetched on first use. */
    V2_7;

    private static final Map<String, String> FETCHED = new ConcurrentHashMap<>();

    String classPath() {
        return switch (this) {
            case V4_4 -> System.getProperty("java.class.path");
            case V3_9 -> oldKafka() + File.pathSeparator + tether();
            case V3_0 -> FETCHED.computeIfAbsent("3.0.0", KafkaVersion::fetch);
            case V2_7 -> FETCHED.computeIfAbsent("2.7.2", KafkaVersion::fetch);
        };
    }

    /** Features whose level can be chosen when the data directory is formatted. */
    Set<String> features() {
        return switch (this) {
            case V4_4 -> Set.of("group.version", "streams.version", "transaction.version", "share.version");
            case V3_9 -> Set.of("group.version", "transaction.version");
            case V3_0, V2_7 -> Set.of();
        };
    }

    boolean usesZooKeeper() {
        return this == V3_0 || this == V2_7;
    }

    private static String fetch(String release) {
        try {
            return KafkaJars.fetch(release, Path.of("target", "kafka-" + release));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static String oldKafka() {
        try {
            return Files.readString(Path.of("target", "old-kafka.classpath")).trim();
        } catch (IOException e) {
            throw new UncheckedIOException("the build has not written the old broker's class path", e);
        }
    }

    /** Where the class lies that ends the broker with the test. */
    private static String tether() {
        return TetheredMain.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
    }
}
