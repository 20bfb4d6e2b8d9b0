package io.muster.security;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of refused peers at most once in ten seconds, because they retry. Thread-safe. */
public final class RefusedPeerLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedPeerLog.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String message;
    private long nextNanos = System.nanoTime();

    public RefusedPeerLog(String message) {
        this.message = message;
    }

    /** Both texts may come from an unauthenticated peer, so control characters are replaced. */
    public synchronized void add(String peer, String reason) {
        if (System.nanoTime() - nextNanos >= 0) {
            nextNanos = System.nanoTime() + PAUSE_NANOS;
            LOG.atWarn()
                    .addKeyValue("peer", printable(peer))
                    .addKeyValue("reason", printable(reason))
                    .log(message);
        }
    }

    private static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
