package io.muster.bench.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The CPU time of the one process that clients connect to, in milliseconds. Both parts are NaN for the way without a proxy.
 *
 * @param threads those that serve the clients' connections
 * @param process also the compilers, the collector, and a node's other work
 */
public record ProxyCpu(double threads, double process) {
    /** The gateway's event loops begin with this name, and so do the relay's. */
    static final String THREADS = "gateway";

    /** Since the process began. */
    public static ProxyCpu of(Contender contender) {
        if (contender.name().startsWith(Contender.ONE_BROKER)) {
            return new ProxyCpu(Double.NaN, Double.NaN);
        }
        ProcessHandle proxy = contender.processes().getFirst();
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(proxy.pid()), "task"))) {
            return new ProxyCpu(
                    threads.mapToLong(ProxyCpu::nanosIfServing).sum() / 1e6,
                    proxy.info().totalCpuDuration().orElseThrow().toNanos() / 1e6);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ProxyCpu minus(ProxyCpu earlier) {
        return new ProxyCpu(threads - earlier.threads, process - earlier.process);
    }

    private static long nanosIfServing(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).matches(THREADS + "-\\d+-\\d+\n")
                    ? Long.parseLong(
                            Files.readString(thread.resolve("schedstat")).split(" ", 2)[0])
                    : 0;
        } catch (IOException ended) {
            return 0; // an event loop lives as long as its process
        }
    }
}
