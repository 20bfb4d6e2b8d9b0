package io.muster.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;

/** No value can break a line of the log, in either format. */
class LogFormatsTest {
    private static final String HOSTILE = "g\"\nforged\u009b\u2028";

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);

    @Test
    void json_isOneFlatObjectOnOneLine() throws IOException {
        // When
        String line = new JsonLogLayout().doLayout(event(new IOException("broken")));

        // Then
        assertThat(line)
                .hasLineCount(1)
                .endsWith("\n")
                .contains("\"level\":\"INFO\"", "\"_level\":4")
                .doesNotContain("\u009b", "\u2028");
        JsonNode json = new ObjectMapper().readTree(line);
        assertThat(json.get("groupId").asText()).isEqualTo(HOSTILE);
        assertThat(json.get("exception").asText()).startsWith("java.io.IOException: broken");
    }

    @Test
    void text_replacesLineBreaksInValues() {
        var stdout = (OutputStreamAppender<ILoggingEvent>) root.getAppender("stdout");

        assertThat(stdout.getEncoder().encode(event(null)))
                .asString()
                .hasLineCount(1)
                .contains("joined groupId=\"g\"?forged??\" level=\"4\"")
                .endsWith("\n");
    }

    @Test
    void text_replacesControlCharactersInMessagesAndExceptions() {
        var stdout = (OutputStreamAppender<ILoggingEvent>) root.getAppender("stdout");
        LoggingEvent event = new LoggingEvent("", root, Level.WARN, HOSTILE, new IOException(HOSTILE), null);

        assertThat(new String(stdout.getEncoder().encode(event), StandardCharsets.UTF_8).lines())
                .satisfies(lines -> assertThat(lines.get(0)).contains("g\"?forged??"))
                .contains("java.io.IOException: g\"?forged??")
                .anyMatch(line -> line.startsWith("\tat io.muster"));
    }

    private LoggingEvent event(@Nullable Throwable cause) {
        LoggingEvent event = new LoggingEvent("", root, Level.INFO, "joined", cause, null);
        event.setKeyValuePairs(List.of(new KeyValuePair("groupId", HOSTILE), new KeyValuePair("level", 4)));
        return event;
    }
}
