package io.muster.server.monitoring;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets each of Ratis's warnings about a follower that does not answer pass once a minute per shard. Ratis repeats them every five
 * seconds, which buries the rest of a leader's log while a node is down. {@code logback.xml} names this class.
 */
public final class FollowerWarningFilter extends Filter<ILoggingEvent> {
    private static final String LOGGER = "org.apache.ratis.grpc.server.GrpcLogAppender";
    private static final long QUIET_MILLIS = TimeUnit.MINUTES.toMillis(1);

    /** The part before the colon names the leader, the shard and the follower. */
    private static final Pattern WARNING = Pattern.compile("\\S+: (Failed appendEntries|Follower failed|Timed out)");

    @GuardedBy("this")
    private final Map<String, Long> passedAtMillis = new HashMap<>();

    @Override
    public FilterReply decide(ILoggingEvent event) {
        if (!event.getLoggerName().equals(LOGGER)) {
            return FilterReply.NEUTRAL;
        }
        Matcher warning = WARNING.matcher(event.getFormattedMessage());
        return !warning.lookingAt() || isDue(warning.group(), event.getTimeStamp())
                ? FilterReply.NEUTRAL
                : FilterReply.DENY;
    }

    private synchronized boolean isDue(String warning, long nowMillis) {
        passedAtMillis.values().removeIf(passed -> Math.abs(nowMillis - passed) >= QUIET_MILLIS);
        return passedAtMillis.putIfAbsent(warning, nowMillis) == null;
    }
}
