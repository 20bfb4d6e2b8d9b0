package io.muster.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.protocol.exceptions.AlreadyClosedException;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The events are those of Ratis 3.3.0 at a first start and at a stop. */
class ClosedShardFilterTest {
    @Test
    void callsToAShardThatIsNotOpen_areDropped() throws ClassNotFoundException {
        Class<?> service = Class.forName("org.apache.ratis.grpc.server.GrpcServerProtocolService");

        assertThat(passes(service, new GroupMismatchException("not found"))).isFalse();
        assertThat(passes(RaftServer.Division.class, new CompletionException(new ServerNotReadyException("CLOSING"))))
                .isFalse();
        assertThat(passes(GrpcLogAppender.class, new AlreadyClosedException("CLOSED")))
                .isFalse();
    }

    @Test
    void otherFailures_andOtherLoggers_pass() {
        assertThat(passes(RaftServer.Division.class, new IOException("No space left on device")))
                .isTrue();
        assertThat(passes(RaftServer.class, new AlreadyClosedException("CLOSED")))
                .isTrue();
    }

    private static boolean passes(Class<?> source, Throwable thrown) {
        Logger logger = (Logger) LoggerFactory.getLogger(source);
        return new ClosedShardFilter().decide(new LoggingEvent("", logger, Level.WARN, "Failed", thrown, null))
                != FilterReply.DENY;
    }
}
