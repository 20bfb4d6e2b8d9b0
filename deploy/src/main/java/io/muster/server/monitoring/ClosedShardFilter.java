package io.muster.server.monitoring;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Map;

/**
 * Drops Ratis's stack traces about a call to a shard that is not open yet, or no longer. Every start and stop has such calls, and the
 * caller repeats them. {@code logback.xml} names this class.
 */
public final class ClosedShardFilter extends Filter<ILoggingEvent> {
    private static final String EXCEPTIONS = "org.apache.ratis.protocol.exceptions.";

    /** From a logger to the exception that is expected there. */
    private static final Map<String, String> EXPECTED = Map.of(
            "org.apache.ratis.grpc.server.GrpcServerProtocolService", EXCEPTIONS + "GroupMismatchException",
            "org.apache.ratis.server.RaftServer$Division", EXCEPTIONS + "ServerNotReadyException",
            "org.apache.ratis.grpc.server.GrpcLogAppender", EXCEPTIONS + "AlreadyClosedException");

    @Override
    public FilterReply decide(ILoggingEvent event) {
        String expected = EXPECTED.get(event.getLoggerName());
        for (IThrowableProxy thrown = event.getThrowableProxy(); thrown != null; thrown = thrown.getCause()) {
            if (thrown.getClassName().equals(expected)) {
                return FilterReply.DENY;
            }
        }
        return FilterReply.NEUTRAL;
    }
}
