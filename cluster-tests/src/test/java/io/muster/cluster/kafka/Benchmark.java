package io.muster.cluster.kafka;

import java.nio.file.Path;
import java.util.List;

/**
 * Makes the nodes and brokers of a test run as an operator's do, so that its times can be quoted. Without it they favour a quick start. The
 * system property {@code benchmark.distribution} turns it on, and names an unpacked distribution.
 */
public final class Benchmark {
    /** The options of kafka-server-start.sh. */
    static final List<String> BROKER_OPTIONS = List.of(
            "-Xms1g",
            "-Xmx1g",
            "-XX:+UseG1GC",
            "-XX:MaxGCPauseMillis=20",
            "-XX:InitiatingHeapOccupancyPercent=35",
            "-XX:+ExplicitGCInvokesConcurrent",
            "-XX:MaxInlineLevel=15");

    private static final String DISTRIBUTION = System.getProperty("benchmark.distribution", "");

    private Benchmark() {}

    public static boolean isOn() {
        return !DISTRIBUTION.isEmpty();
    }

    /** The distribution's {@code bin/muster}. */
    public static String launcher() {
        return Path.of(DISTRIBUTION, "bin", "muster").toString();
    }
}
