package io.muster.support;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** Limits a kind of log line to a number per window. A window begins with its first line. Thread-safe. */
public final class LogThrottle {
    private final int maxLines;
    private final long windowNanos;
    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private long windowStartNanos;

    @GuardedBy("this")
    private int lines;

    @GuardedBy("this")
    private long suppressed;

    public LogThrottle(int maxLines, Duration window, LongSupplier nanoClock) {
        this.maxLines = maxLines;
        this.windowNanos = window.toNanos();
        this.nanoClock = nanoClock;
    }

    /** One line per window, by the machine's clock. */
    public static LogThrottle oncePer(Duration window) {
        return new LogThrottle(1, window, System::nanoTime);
    }

    /** Begins a line at this level, or at DEBUG beyond the limit. The next line within the limit counts those as {@code suppressed}. */
    public synchronized LoggingEventBuilder at(Logger log, Level level) {
        long nowNanos = nanoClock.getAsLong();
        if (lines == 0 || nowNanos - windowStartNanos >= windowNanos) {
            windowStartNanos = nowNanos;
            lines = 0;
        }
        if (lines == maxLines) {
            suppressed++;
            return log.atDebug();
        }
        lines++;
        long before = suppressed;
        suppressed = 0;
        return before == 0 ? log.atLevel(level) : log.atLevel(level).addKeyValue("suppressed", before);
    }
}
