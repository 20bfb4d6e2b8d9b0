package io.muster.cluster.hosts;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.muster.cluster.hosts.ClientEvent.Kind;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** Reports the lost sessions of Java consumers and Streams threads. It reads their log, because Streams has no callback for that. */
final class FencedMemberAppender extends AppenderBase<ILoggingEvent> {
    private static final Pattern FENCED = Pattern.compile("clientId=([^,]+),.* transitioned from \\w+ to FENCED");

    private final ClientPlan plan;

    private FencedMemberAppender(ClientPlan plan) {
        this.plan = plan;
    }

    static void install(ClientPlan plan) {
        FencedMemberAppender appender = new FencedMemberAppender(plan);
        appender.start();
        ((LoggerContext) LoggerFactory.getILoggerFactory())
                .getLogger("org.apache.kafka.clients.consumer")
                .addAppender(appender);
    }

    @Override
    protected void append(ILoggingEvent event) {
        FENCED.matcher(event.getFormattedMessage())
                .results()
                .forEach(match -> plan.report(Kind.SESSION_LOST, match.group(1), ""));
    }
}
