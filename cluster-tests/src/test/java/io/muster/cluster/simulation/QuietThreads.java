package io.muster.cluster.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Drops all but errors from the log of a thread that runs a simulation. Other tests in the JVM keep their logs. */
final class QuietThreads extends TurboFilter {
    private static final ThreadLocal<Boolean> QUIET = ThreadLocal.withInitial(() -> false);

    static {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(new QuietThreads());
    }

    private QuietThreads() {}

    static void run(Runnable task) {
        QUIET.set(true);
        try {
            task.run();
        } finally {
            QUIET.remove();
        }
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] values, Throwable cause) {
        return QUIET.get() && !level.isGreaterOrEqual(Level.ERROR) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
