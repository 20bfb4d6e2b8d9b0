package io.muster.disk;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Looks at the free space of a node's disk every second, and logs and reports each change of its state. Thread-safe. */
public final class DiskWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

    /** No file system announces its free space. */
    private static final long PERIOD_MILLIS = 1_000;

    private final Path directory;
    private final Space space;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "disk-watch");
        thread.setDaemon(true);
        return thread;
    });
    private volatile DiskReading reading;

    /** Measures a file system, in bytes. */
    interface Space {
        long free() throws IOException;

        long total() throws IOException;
    }

    DiskWatch(Path directory, DiskLimits limits, Space space) throws IOException {
        this.directory = directory;
        this.space = space;
        long freeBytes = space.free();
        this.reading = new DiskReading(limits.stateAt(freeBytes), freeBytes, space.total(), limits);
    }

    /**
     * Takes the first look. Nothing runs before {@link #start}.
     *
     * @throws IOException if the directory's file system cannot be measured
     */
    public static DiskWatch of(Path directory, DiskLimits limits) throws IOException {
        FileStore store = Files.getFileStore(directory);
        return new DiskWatch(directory, limits, new Space() {
            @Override
            public long free() throws IOException {
                // Some network file systems report no size at all.
                return total() == 0 ? Long.MAX_VALUE : store.getUsableSpace();
            }

            @Override
            public long total() throws IOException {
                return store.getTotalSpace();
            }
        });
    }

    /** Reports the present state on the caller's thread, and each later one on the watch's own. */
    public void start(Consumer<DiskState> listener) {
        if (reading.state() != DiskState.OK) {
            log();
        }
        listener.accept(reading.state());
        var unused =
                timer.scheduleWithFixedDelay(() -> look(listener), PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** The latest look. */
    public DiskReading reading() {
        return reading;
    }

    /** Why the node cannot run in state {@link DiskState#STOPPING}, in one line. */
    public String stopReason() {
        DiskReading now = reading;
        return "the disk of %s has %s free, which is below disk.stopBelowMegabytes (%s): make room, then start the node"
                .formatted(
                        directory,
                        ByteSizes.text(now.freeBytes()),
                        ByteSizes.text(now.limits().stopBelowBytes()));
    }

    void look(Consumer<DiskState> listener) {
        DiskReading before = reading;
        try {
            long freeBytes = space.free();
            reading = new DiskReading(
                    before.limits().stateAfter(before.state(), freeBytes), freeBytes, space.total(), before.limits());
        } catch (IOException e) {
            // A broken disk stops the node at its next write.
            LOG.debug("the free space of {} is unknown", directory, e);
        }
        if (reading.state() != before.state()) {
            log();
            listener.accept(reading.state());
        }
    }

    private void log() {
        DiskReading now = reading;
        LoggingEventBuilder line = switch (now.state()) {
            case OK -> LOG.atInfo().setMessage("the disk has enough room again");
            case LOW -> LOG.atWarn().setMessage("the disk is low on room");
            case REFUSING_NEW_GROUPS ->
                LOG.atError().setMessage("the disk is nearly full: the shards that this node leads refuse new groups");
            case STOPPING -> LOG.atError().setMessage("the disk is full: this node stops");
        };
        line.addKeyValue("directory", directory)
                .addKeyValue("free", ByteSizes.text(now.freeBytes()))
                .addKeyValue("total", ByteSizes.text(now.totalBytes()))
                .log();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
