package io.muster.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.rpc.proto.Wire;
import io.muster.session.RefusalTable;
import io.muster.session.RefusalTally;
import io.muster.support.AtomicFile;
import io.muster.support.RepeatFilter;
import io.muster.support.Scheduler;
import io.muster.wire.RefusalCodec;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node's table of refusals across restarts. The file is rewritten after changes, but never faster than
 * {@link #BYTES_PER_SECOND}. It is for people only, so a failure to read or write it is logged and stops nothing.
 */
public final class RefusalFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalFile.class);
    private static final long BYTES_PER_SECOND = 100_000;
    private static final long MIN_PAUSE_MILLIS = 1_000;

    private final Path file;
    private final RefusalTable table;
    private final Scheduler writer = new Scheduler("refusal-file");
    private final AtomicBoolean stale = new AtomicBoolean();
    private final AtomicBoolean busy = new AtomicBoolean();
    private final RepeatFilter failures = new RepeatFilter();

    @GuardedBy("this")
    private boolean closed;

    private RefusalFile(Path file, RefusalTable table) {
        this.file = file;
        this.table = table;
    }

    /** Fills the table from the file in this directory, if there is one, and follows the table's changes. */
    public static RefusalFile open(Path dataDirectory, RefusalTable table) {
        RefusalFile opened = new RefusalFile(dataDirectory.resolve("refusals"), table);
        opened.read();
        table.onChange(opened::onChange);
        return opened;
    }

    private void read() {
        if (!Files.exists(file)) {
            return;
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            for (Wire.RefusalTally each = Wire.RefusalTally.parseDelimitedFrom(in);
                    each != null;
                    each = Wire.RefusalTally.parseDelimitedFrom(in)) {
                table.put(RefusalCodec.decode(each));
            }
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .addKeyValue("reason", e.toString())
                    .log("some stored refusals cannot be read and are dropped");
        }
    }

    private void onChange() {
        stale.set(true);
        if (busy.compareAndSet(false, true)) {
            writer.after(0, this::writeAndPause);
        }
    }

    private void writeAndPause() {
        writer.after(Math.max(MIN_PAUSE_MILLIS, write() * 1_000 / BYTES_PER_SECOND), () -> {
            busy.set(false);
            if (stale.get()) {
                onChange();
            }
        });
    }

    /** Returns the size in bytes. */
    private synchronized long write() {
        if (closed || !stale.getAndSet(false)) {
            return 0;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            for (RefusalTally tally : table.all(System.currentTimeMillis())) {
                RefusalCodec.encode(tally).writeDelimitedTo(bytes);
            }
            AtomicFile.write(file, bytes.toByteArray());
            failures.reset();
        } catch (IOException e) {
            if (failures.isNew(e.toString())) {
                LOG.atWarn()
                        .addKeyValue("file", file)
                        .addKeyValue("reason", e.toString())
                        .log("refusals cannot be stored");
            }

            stale.set(true);
        }
        return bytes.size();
    }

    /** Writes what has changed since the last write. */
    @Override
    public synchronized void close() {
        write();
        closed = true;
        writer.close();
    }
}
