package io.muster.server.config;

import static io.muster.server.config.TypedConfig.withProperties;
import static io.muster.server.config.TypedConfig.withUpstream;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms of {@code upstream.properties}, and the mistakes in them that Kafka's client would ignore. */
class UpstreamPropertiesTest {
    private static final String SERVERS = "bootstrapServers: ['kafka:9092']";
    private static final String LOGIN = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final String CLIENT_PROPERTIES = """
            # For the applications and Kafka's tools.
            bootstrap.servers=a:9092, b:9092
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism : SCRAM-SHA-256
            sasl.jaas.config=%s \\
                username="muster" password="${env:PASSWORD}";
            group.id=${GROUP}
            acks=all
            schema.registry.url=http://registry
            """.formatted(LOGIN);

    private final TypedConfig config;

    UpstreamPropertiesTest(@TempDir Path directory) {
        config = new TypedConfig(directory);
        config.export("PASSWORD", "hunter2");
    }

    @Test
    void propertiesFile_besideTheConfiguration_givesTheLoginAndTheBrokers() throws Exception {
        config.write("client.properties", "\uFEFF" + CLIENT_PROPERTIES.replace("\n", "\r\n"));

        MusterConfig.Upstream upstream =
                config.read(withUpstream("properties: client.properties")).upstream();

        assertThat(upstream.bootstrapServers()).containsExactly("a:9092", "b:9092");
        assertThat(upstream.properties())
                .isEqualTo(Map.of(
                        "security.protocol", "SASL_PLAINTEXT",
                        "sasl.mechanism", "SCRAM-SHA-256",
                        "sasl.jaas.config", LOGIN + " username=\"muster\" password=\"hunter2\";",
                        "schema.registry.url", "http://registry"));
        assertThat(config.warnings()).isEmpty();
    }

    @Test
    void laterSources_andBootstrapServers_winOverTheFile() throws Exception {
        config.export(
                "FILE",
                config.write("client.properties", CLIENT_PROPERTIES.replace("PASSWORD", "NOT_SET"))
                        .toString());

        MusterConfig.Upstream upstream = config.read(
                        withProperties("- ${env:FILE}", "- sasl.jaas.config: " + LOGIN + ";"))
                .upstream();

        assertThat(upstream.bootstrapServers()).containsExactly("kafka:9092");
        assertThat(upstream.properties())
                .containsEntry("sasl.jaas.config", LOGIN + ";")
                .containsEntry("sasl.mechanism", "SCRAM-SHA-256")
                .doesNotContainKey("bootstrap.servers");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "none.properties   | a=b                          | there is no file none.properties",
                "client.properties | a=C:\\users\\hunter2         | client.properties is not a properties file; a backslash in a value must be doubled",
                "client.properties | ssl.key.password=${env:NONE} | ssl.key.password (client.properties:2): the environment variable NONE is not set",
                "client.properties | sasl.jaas.config=a hunter2;  | sasl.jaas.config (client.properties:2) must be one allowed login module",
                "${file:client.properties} | a=http://hunter2     | write key: value, not key=value",
                "a=hunter2         | a=b                          | write key: value, not key=value",
            })
    void unusableFile_isOneFault(String name, String line, String expectedError) throws Exception {
        config.write("client.properties", "# A comment\n" + line);

        assertThat(config.faults(withUpstream(SERVERS, "properties: " + name)))
                .singleElement()
                .asString()
                .startsWith("6: upstream.properties: " + expectedError)
                .doesNotContain("hunter2");
    }

    @Test
    void typoInAFile_isWarnedOfWithItsLine() throws Exception {
        config.write("client.properties", "retries=1\nconsumer.retries=2\nsecurty.protocol=SSL");

        config.read(withUpstream(SERVERS, "properties: client.properties"));

        assertThat(config.warnings())
                .containsExactly(
                        "6: upstream.properties: securty.protocol (client.properties:3) is not a property of Kafka's Java client; did you mean security.protocol?");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "securty.protocol: SSL           | securty.protocol is not a property of Kafka's Java client; did you mean security.protocol?",
                "SECURITY_PROTOCOL: SSL          | did you mean security.protocol?",
                "securityProtocol: SSL           | did you mean security.protocol?",
                "consumer.security.protocol: SSL | did you mean security.protocol?",
                "sasl.mechanisms: PLAIN          | did you mean sasl.mechanism?",
                "sasl.password: hunter2          | but of librdkafka; use sasl.jaas.config",
                "my.password: hunter2            | my.password is not a property of Kafka's Java client, and has no effect",
                "{client.id: a,hunter2}          | has a key without a value",
                "{my.password=hunter2}           | my.password=... is not a property",
                "bootstrap.servers: a:9092       | has no effect beside upstream.bootstrapServers",
                "{security.protocol: SASL_SSL, sasl.mechanism: plain, sasl.jaas.config: " + LOGIN
                        + ";} | sasl.mechanism is none of PLAIN, SCRAM",
                "session.timeout.ms: 45000       | it is for producers or consumers",
                "sasl.mechanism: PLAIN           | security.protocol is not set, so Muster does not log in",
                "{security.protocol: SSL, sasl.mechanism: PLAIN} | security.protocol is SSL, so Muster does not log in",
                "ssl.key.password: hunter2       | security.protocol is not set, so Muster does not use TLS",
                "{security.protocol: SASL_SSL, sasl.jaas.config: " + LOGIN + ";} | sasl.mechanism is not set",
            })
    void propertyWithoutEffect_isWarnedOf_andTheNodeMayStart(String line, String warning) throws Exception {
        config.properties(line);

        assertThat(config.warnings())
                .singleElement()
                .asString()
                .startsWith("7: upstream.properties")
                .contains(warning)
                .doesNotContain("hunter2");
    }

    @Test
    void brokersAmongTheProperties_serveIfThereAreNoOthers() throws Exception {
        MusterConfig.Upstream upstream = config.read(withUpstream("properties: {bootstrap.servers: 'a:9092,b:9092'}"))
                .upstream();

        assertThat(upstream.bootstrapServers()).containsExactly("a:9092", "b:9092");
        assertThat(upstream.properties()).isEmpty();
        assertThat(config.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"$HUNTER", "$(HUNTER)", "%HUNTER%", "{{ .Values.HUNTER }}", "${env:HUNTER"})
    void passwordThatIsAnotherToolsPlaceholder_isWarnedOf_withoutBeingShown(String password) throws Exception {
        Map<String, String> properties = config.properties(
                "security.protocol: SASL_SSL",
                "sasl.mechanism: SCRAM-SHA-256",
                "sasl.jaas.config: " + LOGIN + " username=\"muster\" password=\"" + password + "\";",
                "ssl.key.password: '" + password + "'",
                "client.id: 'a" + password + "'");

        assertThat(properties).containsEntry("ssl.key.password", password);
        assertThat(config.warnings())
                .hasSize(2)
                .allSatisfy(warning -> assertThat(warning)
                        .contains("seems to hold a placeholder")
                        .doesNotContain("HUNTER"));
    }

    @Test
    void keysOfAPlugIn_arePassedOnWithoutAWarning() throws Exception {
        Map<String, String> properties = config.properties(
                "security.protocol: SASL_PLAINTEXT",
                "sasl.mechanism: EXAMPLE",
                "sasl.jaas.config: com.sun.security.auth.module.Krb5LoginModule required;",
                "sasl.client.callback.handler.class: org.apache.kafka.common.security.authenticator.SaslClientCallbackHandler",
                "example.region: north");

        assertThat(properties).containsEntry("example.region", "north");
        assertThat(config.warnings()).isEmpty();
    }

    @Test
    void missingClass_isNamed_withThePlaceForItsJar() {
        for (String line : List.of(
                "sasl.jaas.config: com.example.Login required password=hunter2;",
                "sasl.client.callback.handler.class: com.example.Login")) {
            assertThat(config.faults(TypedConfig.withProperties(
                            "security.protocol: SASL_PLAINTEXT", "sasl.mechanism: EXAMPLE", line)))
                    .singleElement()
                    .asString()
                    .contains(line.split(":")[0], "there is no class com.example.Login; put its jar in", "plugins")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void nestedKeysAndLists_becomeKafkasProperties() throws Exception {
        assertThat(config.properties("security: {protocol: SSL}", "ssl:", "  enabled.protocols: [TLSv1.2, TLSv1.3]"))
                .isEqualTo(Map.of("security.protocol", "SSL", "ssl.enabled.protocols", "TLSv1.2,TLSv1.3"));
        assertThat(config.faults(withProperties("security: {protocol: SSL}", "security.protocol: SSL")))
                .singleElement()
                .asString()
                .contains("upstream.properties.security.protocol");
        assertThat(config.faults(withProperties("ssl.key.password: {hunter2}")))
                .containsExactly("7: upstream.properties.ssl.key.password must be a single value");
    }

    @ParameterizedTest
    @CsvSource({
        "ssl.key.password, 0123, 0123",
        "ssl.key.password, 1.50, 1.50",
        "ssl.key.password, 1e3, 1e3",
        "ssl.key.password, 1_000, 1_000",
        "ssl.key.password, yes, yes",
        "ssl.endpoint.identification.algorithm, '', ''",
        "request.timeout.ms, 30_000, 30000",
        "request.timeout.ms, 1e+06, 1000000",
        "enable.metrics.push, no, false",
    })
    void unquotedValue_isTakenAsKafkaTypesItsKey(String key, String written, String value) throws Exception {
        assertThat(config.properties(key + ": " + written)).containsEntry(key, value);
    }
}
