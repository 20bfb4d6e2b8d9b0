package io.muster.bench.servers;

import java.time.Duration;
import java.util.List;

/**
 * What clients are pointed at: a row of a table.
 *
 * @param bootstrap {@code host:port}, separated by commas
 * @param processes whose CPU time counts; for a proxy, not the broker behind it
 */
public record Contender(String name, String bootstrap, List<ProcessHandle> processes) {
    public static final String ONE_BROKER = "one broker";
    public static final String THREE_BROKERS = "three brokers";
    public static final String BARE_RELAY = "bare relay";

    public Contender {
        processes = List.copyOf(processes);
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
