package io.muster.capacity;

import io.muster.support.Scheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices a disk that hangs, even under an idle log, by one small synced write per tick. It counts ticks and not time, so a pause of the
 * process or a lack of CPU is not held against the disk. Thread-safe.
 */
public final class WriteProbe implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WriteProbe.class);
    private static final int SLOW_TICKS = 2;
    private static final int HUNG_TICKS = 5;

    private final Path directory;
    private final Target target;
    private final Scheduler timer = new Scheduler("disk-probe");
    private final Scheduler writer = new Scheduler("disk-probe-write");
    private final AtomicBoolean writing = new AtomicBoolean();
    /** How many ticks the latest write has outlasted. Only the timer's thread uses it. */
    private int waitedTicks;

    private volatile boolean slow;
    private volatile boolean hung;

    /** What is written to, on one thread. */
    public interface Target {
        void writeAndSync() throws IOException;

        default void close() throws IOException {}
    }

    public WriteProbe(Path directory) {
        this(directory, new ScratchFile(directory.resolve("write-probe")));
    }

    public WriteProbe(Path directory, Target target) {
        this.directory = directory;
        this.target = target;
    }

    public void start(Duration tick) {
        timer.every(0, tick.toMillis(), this::tick);
    }

    /** Whether the disk hangs, or may be about to. */
    public boolean isSlow() {
        return slow;
    }

    /** Whether a write has taken five ticks, and none has been quick since. */
    public boolean isHung() {
        return hung;
    }

    private void tick() {
        if (writing.getAndSet(true)) {
            onStillWriting();
            return;
        }
        if (waitedTicks < SLOW_TICKS) {
            onQuickWrite();
        }
        waitedTicks = 0;
        writer.after(0, this::write);
    }

    private void onStillWriting() {
        if (++waitedTicks >= SLOW_TICKS) {
            slow = true;
        }
        if (waitedTicks >= HUNG_TICKS && !hung) {
            hung = true;
            LOG.atError()
                    .addKeyValue("directory", directory)
                    .log(
                            "the disk hangs: this node is not ready, and hands its shards over if the other nodes can lead");
        }
    }

    private void onQuickWrite() {
        slow = false;
        if (hung) {
            hung = false;
            LOG.atInfo().addKeyValue("directory", directory).log("the disk completes writes again");
        }
    }

    private void write() {
        try {
            target.writeAndSync();
        } catch (IOException e) {
            // A full or broken disk does not hang, and the log's next write reports it.
            LOG.debug("{} cannot be written", directory, e);
        } finally {
            writing.set(false);
        }
    }

    /** Does not interrupt the writer, because that waits for its write. */
    @Override
    public void close() {
        timer.close();
        writer.after(0, () -> {
            try {
                target.close();
            } catch (IOException e) {
                LOG.debug("the probe of {} did not close cleanly", directory, e);
            }
        });
        writer.shutdown();
    }

    /** Java unlinks the file as soon as it is open, so a crash leaves nothing behind. */
    private static final class ScratchFile implements Target {
        private final Path path;
        private @Nullable FileChannel file;

        ScratchFile(Path path) {
            this.path = path;
        }

        @Override
        public void writeAndSync() throws IOException {
            if (file == null) {
                file = FileChannel.open(
                        path, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
            }
            file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, System.nanoTime()), 0);
            file.force(false);
        }

        @Override
        public void close() throws IOException {
            if (file != null) {
                file.close();
            }
        }
    }
}
