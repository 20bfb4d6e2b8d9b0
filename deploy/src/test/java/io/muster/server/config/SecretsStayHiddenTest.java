package io.muster.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.server.config.yaml.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Neither the configuration's text form nor a complaint about it shows a password. */
class SecretsStayHiddenTest {
    private static final String PASSWORD = "hunter2";
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule";

    @TempDir
    private Path directory;

    @Test
    void toString_ofTheConfiguration_showsNoPassword() throws Exception {
        MusterConfig config = read("properties: {sasl.jaas.config: 'LOGIN required password=\"hunter2\";', a=hunter2}");
        UpstreamConfig upstream = new UpstreamConfig(
                config.upstream().bootstrapServers(), "test", config.upstream().properties());

        assertThat(upstream.clientProperties().get("sasl.jaas.config")).contains(PASSWORD);
        assertThat(config.toString()).contains("kafka:9092").doesNotContain(PASSWORD);
        assertThat(upstream.toString()).contains("kafka:9092").doesNotContain(PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "properties: {ssl.key.password: 'hunter2}",
                "properties: {ssl.key.password: \"\\hunter2\"}",
                "properties: {ssl.key.password: @hunter2}",
                "properties: {ssl.key.password: !hunter2!x }",
                "properties: {ssl.key.password: [hunter2]}",
                "properties: {ssl.key.password=hunter2, ssl.key.password=hunter2}",
                "properties: ssl.key.password=hunter2",
                "properties: ssl.key.password: hunter2",
                "ssl.key.password=hunter2: x",
                "properties: {sasl.jaas.config: 'LOGIN required password=my hunter2;'}",
                "properties: {sasl.jaas.config: 'LOGIN hunter2;'}",
            })
    void mistakeNearAPassword_isRefusedWithoutQuotingIt(String line) {
        assertThatThrownBy(() -> read(line))
                .isInstanceOf(InvalidConfigException.class)
                .hasNoCause()
                .message()
                .doesNotContainIgnoringCase(PASSWORD);
    }

    @Test
    void keyInPlaceOfItsPath_staysOutOfTheLog() throws IOException {
        Files.writeString(directory.resolve("key.pem"), PASSWORD);
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        root.addAppender(log);
        try {
            assertThatThrownBy(() ->
                            read("properties: {security.protocol: SSL, ssl.truststore.location: '${file:key.pem}'}"))
                    .hasMessageContaining("${file:key.pem}")
                    .hasMessageNotContaining(PASSWORD);
        } finally {
            root.detachAppender(log);
        }

        assertThat(log.list).noneMatch(event -> event.getFormattedMessage().contains(PASSWORD));
    }

    private MusterConfig read(String upstreamLine) throws IOException, InvalidConfigException {
        Path secret = directory.resolve("secret");
        SecretFile.create(secret, PASSWORD.repeat(3));
        String text = """
                cluster: {name: test, secretFile: '%s'}
                node: {id: n, dataDirectory: '%s'}
                nodes: [{id: n, raft: 'localhost:7071', rpc: 'localhost:7070'}]
                upstream:
                  bootstrapServers: ['kafka:9092']
                  %s
                """.formatted(secret, directory, upstreamLine.replace("LOGIN", LOGIN));
        return ConfigFile.read(Files.writeString(directory.resolve("muster.yaml"), text));
    }
}
