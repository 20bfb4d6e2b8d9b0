package io.muster.capacity;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.support.ByteSizes;
import io.muster.support.Scheduler;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Checks the free space of a node's disk every second, and logs and reports each change of its state. Thread-safe. */
public final class DiskWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

    /** No file system announces its free space. */
    private static final long PERIOD_MILLIS = 1_000;

    /** With less than this, any write may fail: Ratis extends a log by a megabyte at a time. */
    private static final long WRITABLE_BYTES = 2 * ByteSizes.MEGABYTE;

    /** A running shard allocates about 5 MB in advance, for its log and RocksDB's manifest, and a stop gives them back. */
    private static final long START_BYTES_PER_SHARD = 6 * ByteSizes.MEGABYTE;

    /** A start may fill the disk again, and a quota does not show in the free space. So each stop lasts a while, longer if it recurs. */
    private static final int MIN_PAUSE_CHECKS = 2;

    private static final int MAX_PAUSE_CHECKS = 64;

    /** Neither Java nor RocksDB gives the error's number. */
    private static final Pattern NO_SPACE =
            Pattern.compile("No space left on device|Disk quota exceeded|Quota exceeded");

    private final Path directory;
    private final Space space;

    /** The free space at which STOPPING ends. */
    private final long resumeBytes;

    private final Scheduler timer = new Scheduler("disk-watch");
    private final List<Consumer<DiskState>> listeners = new CopyOnWriteArrayList<>();
    private volatile DiskReading reading;

    /** The message of the failed write that led to STOPPING; empty if none did. */
    private volatile String failedWrite = "";

    @GuardedBy("this")
    private int pauseChecks;

    /** Since STOPPING last began or ended. */
    @GuardedBy("this")
    private long checksSinceChange;

    /** Measures a file system, in bytes. */
    interface Space {
        long free() throws IOException;

        long total() throws IOException;
    }

    DiskWatch(Path directory, DiskLimits limits, int shards, Space space) throws IOException {
        this.directory = directory;
        this.space = space;
        this.resumeBytes = limits.stopBelowBytes() / 10 * 11 + WRITABLE_BYTES + shards * START_BYTES_PER_SHARD;
        long freeBytes = space.free();
        this.reading = new DiskReading(limits.stateAt(freeBytes), freeBytes, space.total(), limits);
    }

    /**
     * Takes the first reading. Nothing runs before {@link #start}.
     *
     * @throws IOException if the directory's file system cannot be measured
     */
    public static DiskWatch of(Path directory, DiskLimits limits, int shards) throws IOException {
        FileStore store = Files.getFileStore(directory);
        return new DiskWatch(directory, limits, shards, new Space() {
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

    /** Reports the present state at once, and each later one. The listener must not block. */
    public synchronized void listen(Consumer<DiskState> listener) {
        listeners.add(listener);
        listener.accept(reading.state());
    }

    /** Begins to check every second. */
    public void start() {
        if (reading.state() != DiskState.OK) {
            log();
        }
        timer.every(PERIOD_MILLIS, this::check);
    }

    /** The latest reading. */
    public DiskReading reading() {
        return reading;
    }

    /** Why the coordinator cannot run in state {@link DiskState#STOPPING}, in one line. */
    public String stopReason() {
        DiskReading now = reading;
        String failure = failedWrite;
        String cause = failure.isEmpty()
                ? "it fell below disk.stopBelowMegabytes (%s)"
                        .formatted(ByteSizes.text(now.limits().stopBelowBytes()))
                : "a write failed: " + failure;
        return "the disk of %s has %s free and needs %s, since %s"
                .formatted(directory, ByteSizes.text(now.freeBytes()), ByteSizes.text(resumeBytes), cause);
    }

    /** Whether there is room for small writes at this moment; true if that is unknown. */
    public boolean isWritable() {
        try {
            return space.free() >= WRITABLE_BYTES;
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * Enters {@link DiskState#STOPPING} if a full disk explains the failure. A disk without room explains any failure, because Ratis
     * reports some without their cause. One that had another cause comes again when there is room.
     *
     * @return whether it does
     */
    public boolean stopIfFull(@Nullable Throwable failure) {
        Optional<String> message = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .map(each -> String.valueOf(each.getMessage()))
                .filter(NO_SPACE.asPredicate())
                .reduce((outer, inner) -> inner)
                .or(() -> isWritable() ? Optional.empty() : Optional.of(String.valueOf(failure)));
        message.ifPresent(this::onWriteFailure);
        return message.isPresent();
    }

    private synchronized void onWriteFailure(String message) {
        if (reading.state() != DiskState.STOPPING) {
            failedWrite = message;
            update();
        }
    }

    synchronized void check() {
        checksSinceChange++;
        update();
    }

    @GuardedBy("this")
    private void update() {
        DiskReading before = reading;
        long freeBytes = before.freeBytes();
        long totalBytes = before.totalBytes();
        try {
            freeBytes = space.free();
            totalBytes = space.total();
        } catch (IOException e) {
            // A broken disk stops the node at its next write.
            LOG.debug("the free space of {} is unknown", directory, e);
        }
        DiskState state = mustStop(before.state(), freeBytes)
                ? DiskState.STOPPING
                : before.limits().stateAfter(before.state(), freeBytes);
        reading = new DiskReading(state, freeBytes, totalBytes, before.limits());
        if (state != before.state()) {
            onStateChange(before.state(), state);
        }
    }

    @GuardedBy("this")
    private boolean mustStop(DiskState before, long freeBytes) {
        return before == DiskState.STOPPING
                ? checksSinceChange < pauseChecks || freeBytes < resumeBytes
                : !failedWrite.isEmpty();
    }

    @GuardedBy("this")
    private void onStateChange(DiskState before, DiskState state) {
        if (state == DiskState.STOPPING) {
            boolean recurs = checksSinceChange < MAX_PAUSE_CHECKS;
            pauseChecks = Math.max(MIN_PAUSE_CHECKS, recurs ? Math.min(MAX_PAUSE_CHECKS, 2 * pauseChecks) : 0);
            checksSinceChange = 0;
        } else if (before == DiskState.STOPPING) {
            failedWrite = "";
            checksSinceChange = 0;
        }
        log();
        listeners.forEach(listener -> listener.accept(state));
    }

    private void log() {
        DiskReading now = reading;
        LoggingEventBuilder line = switch (now.state()) {
            case OK -> LOG.atInfo().setMessage("the disk has enough room again");
            case LOW -> LOG.atWarn().setMessage("the disk is low on room");
            case REFUSING_NEW_GROUPS ->
                LOG.atError().setMessage("the disk is nearly full: the shards that this node leads refuse new groups");
            case STOPPING ->
                LOG.atError()
                        .setMessage(
                                "the disk is full: the coordinator stops until there is room, and a gateway goes on")
                        .addKeyValue("reason", stopReason());
        };
        line.addKeyValue("directory", directory)
                .addKeyValue("free", ByteSizes.text(now.freeBytes()))
                .addKeyValue("total", ByteSizes.text(now.totalBytes()))
                .log();
    }

    @Override
    public void close() {
        timer.close();
    }
}
