package io.muster.bench.servers;

import io.muster.cluster.kafka.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Other programs that want half of the machine's cores. They get that much only if the user may raise a process's priority. */
public final class BusyProcesses implements AutoCloseable {
    private static final int CORES = Runtime.getRuntime().availableProcessors();
    private static final Path LOG = Path.of("target", "benchmark", "busy.log");

    /** Ends with the benchmark, however that ends. */
    private static final List<String> COMMAND =
            List.of("nice", "-n", "-20", "sh", "-c", "while kill -0 $PPID; do :; done");

    private final long startNanos = System.nanoTime();
    private final List<ChildProcess> processes;

    /** @param wanted false for none */
    public BusyProcesses(boolean wanted) {
        processes = Stream.generate(() -> ChildProcess.startScript("busy", LOG, COMMAND))
                .limit(wanted ? Math.max(1, CORES / 2) : 0)
                .toList();
    }

    /** The share of all cores that they have had so far; NaN if there are none. */
    public double percentTaken() {
        List<ProcessHandle> handles = processes.stream()
                .map(process -> ProcessHandle.of(process.pid()).orElseThrow())
                .toList();
        long cpuNanos = new Contender("busy", "", handles).cpuTime().toNanos();
        return handles.isEmpty() ? Double.NaN : 100.0 * cpuNanos / CORES / (System.nanoTime() - startNanos);
    }

    @Override
    public void close() {
        processes.forEach(ChildProcess::close);
    }
}
