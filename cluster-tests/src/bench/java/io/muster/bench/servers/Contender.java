package io.muster.bench.servers;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What clients are pointed at: a row of a table.
 *
 * @param bootstrap {@code host:port}, separated by commas
 * @param processes whose CPU time counts; for a proxy, first the one that clients connect to, and not the broker behind it
 * @param security what Kafka's clients need to connect
 */
public record Contender(String name, String bootstrap, List<ProcessHandle> processes, Map<String, Object> security) {
    public static final String ONE_BROKER = "one broker";
    public static final String THREE_BROKERS = "three brokers";
    public static final String MUSTER = "Muster";
    public static final String OTHER_MUSTER = "other Muster";
    public static final String CLASSIC = "one broker, classic cooperative";
    public static final String BARE_RELAY = "bare relay";

    public Contender {
        processes = List.copyOf(processes);
        security = Map.copyOf(security);
    }

    public Contender(String name, String bootstrap, List<ProcessHandle> processes) {
        this(name, bootstrap, processes, Map.of());
    }

    public Contender named(String row) {
        return new Contender(row, bootstrap, processes, security);
    }

    public String firstServer() {
        return bootstrap.split(",")[0];
    }

    /** The properties of one of Kafka's clients, with those that lead it here. */
    public Map<String, Object> clientConfig(Map<String, Object> own) {
        Map<String, Object> config = new HashMap<>(own);
        config.putAll(security);
        config.put("bootstrap.servers", bootstrap);
        return config;
    }

    /** User and system time since the processes began. Linux counts it in steps of 10 ms. */
    public Duration cpuTime() {
        return processes.stream()
                .map(process -> process.info()
                        .totalCpuDuration()
                        .orElseThrow(() -> new IllegalStateException("a process of " + name + " has ended")))
                .reduce(Duration.ZERO, Duration::plus);
    }
}
