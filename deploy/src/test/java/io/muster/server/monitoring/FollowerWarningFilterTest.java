package io.muster.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The messages are those of Ratis 3.3.0 after a follower was killed. */
class FollowerWarningFilterTest {
    private static final String HANDLER = "a@group-2A06->c-AppendLogResponseHandler: ";

    private final FollowerWarningFilter filter = new FollowerWarningFilter();

    @Test
    void warningAboutOneFollower_passesOnceAMinute() {
        assertThat(passes(0, HANDLER + "Failed appendEntries: UNAVAILABLE")).isTrue();
        assertThat(passes(5, HANDLER + "Failed appendEntries (Repeated 30 times in the last 5.001s): UNAVAILABLE"))
                .isFalse();
        assertThat(passes(59, HANDLER + "Failed appendEntries: UNAVAILABLE")).isFalse();
        assertThat(passes(60, HANDLER + "Failed appendEntries: UNAVAILABLE")).isTrue();
    }

    @Test
    void otherFollowersAndOtherWarnings_pass() {
        assertThat(passes(0, HANDLER + "Failed appendEntries: UNAVAILABLE")).isTrue();
        assertThat(passes(1, HANDLER.replace("->c", "->b") + "Failed appendEntries: UNAVAILABLE"))
                .isTrue();
        assertThat(passes(2, HANDLER + "received NOT_LEADER reply with term 2")).isTrue();
        assertThat(passes(3, HANDLER + "received NOT_LEADER reply with term 2")).isTrue();
    }

    @Test
    void log_hasTheFilters() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);

        assertThat(root.getAppender("stdout").getCopyOfAttachedFiltersList())
                .hasExactlyElementsOfTypes(FollowerWarningFilter.class, ClosedShardFilter.class);
    }

    private boolean passes(int second, String message) {
        Logger ratis = (Logger) LoggerFactory.getLogger("org.apache.ratis.grpc.server.GrpcLogAppender");
        LoggingEvent event = new LoggingEvent("", ratis, Level.WARN, message, null, null);
        event.setTimeStamp(second * 1_000L);
        return filter.decide(event) != FilterReply.DENY;
    }
}
