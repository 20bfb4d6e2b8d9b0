package io.muster.security;

import io.muster.support.LogThrottle;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Warns of refused peers at most once in ten seconds, because they retry. Thread-safe. */
public final class RefusedPeerLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedPeerLog.class);

    private final String message;
    private final LogThrottle throttle = LogThrottle.oncePer(Duration.ofSeconds(10));

    public RefusedPeerLog(String message) {
        this.message = message;
    }

    /** Both texts may come from an unauthenticated peer, so control characters are replaced. */
    public void add(String peer, String reason) {
        throttle.at(LOG, Level.WARN)
                .addKeyValue("peer", printable(peer))
                .addKeyValue("reason", printable(reason))
                .log(message);
    }

    private static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
