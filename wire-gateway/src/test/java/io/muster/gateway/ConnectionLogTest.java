package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.muster.gateway.channel.CloseReason;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ConnectionLogTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(ConnectionLog.class);
    private final Thread own = Thread.currentThread();
    private final List<String> lines = new ArrayList<>();
    private final AtomicLong now = new AtomicLong();
    private final ConnectionLog log = new ConnectionLog(now::get);
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (Thread.currentThread().equals(own)) {
                lines.add(event.getLevel() + " " + event.getKeyValuePairs());
            }
        }
    };

    @BeforeEach
    void listen() {
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.DEBUG);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(appender);
        logger.setLevel(null);
    }

    @Test
    void closedConnection_isLoggedOnce_withItsFirstReason_andAShortDetail() {
        // Given
        EmbeddedChannel client = connect();

        // When
        CloseReason.INVALID_REQUEST.note(client, new IOException("x".repeat(10_000)));
        CloseReason.UPSTREAM_CLOSED.close(client);

        // Then
        assertThat(lines)
                .singleElement()
                .asString()
                .contains("INFO", "invalid_request", "xxx")
                .hasSizeLessThan(500);
    }

    @Test
    void clientThatCloses_isLoggedAtDebug() {
        connect().finish();

        assertThat(lines).singleElement().asString().contains("DEBUG", "client_closed");
    }

    @Test
    void flood_goesToDebug_hidesNoOtherReason_andIsCountedInTheNextLine() {
        // When
        for (int i = 0; i < ConnectionLog.LINES_PER_MINUTE + 7; i++) {
            CloseReason.INVALID_REQUEST.close(connect());
        }
        CloseReason.IDLE_TIMEOUT.close(connect());
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        CloseReason.INVALID_REQUEST.close(connect());

        // Then
        assertThat(lines)
                .filteredOn(line -> line.startsWith("DEBUG"))
                .hasSize(7)
                .allMatch(line -> line.contains("invalid_request"));
        assertThat(lines).last().asString().contains("INFO", "suppressed=\"7\"");
    }

    private EmbeddedChannel connect() {
        EmbeddedChannel client = new EmbeddedChannel();
        log.watch(client);
        return client;
    }
}
