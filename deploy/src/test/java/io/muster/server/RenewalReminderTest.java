package io.muster.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.muster.security.Validity;
import io.muster.support.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RenewalReminderTest {
    @Test
    void certificateThatExpiresSoon_isLogged() {
        Logger logger = (Logger) LoggerFactory.getLogger(MusterServer.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.addAppender(lines);
        Scheduler timer = new Scheduler("certificate-expiry");
        try {
            MusterServer.remindOfRenewal(
                    new Validity(Instant.EPOCH, Instant.now().plus(Duration.ofDays(7))), timer);

            await().untilAsserted(() -> assertThat(lines.list)
                    .extracting(ILoggingEvent::getMessage)
                    .anyMatch(line -> line.startsWith("renew the certificate")));
        } finally {
            timer.closeAndWait();
            logger.detachAppender(lines);
        }
    }
}
