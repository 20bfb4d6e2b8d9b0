package io.muster.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.muster.server.config.yaml.ConfigDurations;
import io.muster.server.config.yaml.InvalidConfigException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value as people type it gives the same configuration as its clean form, or a message with the cause. */
class ConfigSpellingTest {
    private static final String CLEAN = """
            cluster:
              name: test
              shards: 8
            node:
              id: a
              roles: [coordinator, gateway]
              dataDirectory: .
            nodes:
              - {id: a, raft: 'localhost:7071', rpc: 'localhost:7070'}
            gateway:
              listenHost: 127.0.0.1
              advertisedHost: muster1
              advertise: self
              basePort: 26592
              maxConnections: 1000
              maxRequestBytes: 10485760
              requestMemoryMegabytes: 1024
              replyMemoryMegabytes: 512
              idleTimeout: 10m
              requestTimeout: 90s
              firstRequestTimeout: 45s
              retryTimeout: 9s
            upstream:
              bootstrapServers: ['a:9092', 'b:9092']
              createInternalTopics: true
            coordinator:
              brokerWaitTimeout: 1500ms
              emptyGroupCheckInterval: 1h
              streams:
                initialRebalanceDelay: 0ms
            raft:
              warmUp: false
            monitoring:
              port: 9190
              logFormat: json
            """;

    @TempDir
    private Path directory;

    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bootstrapServers: a:9092,b:9092",
                "bootstrapServers: a:9092, b:9092,",
                "bootstrapServers: a:9092 b:9092",
                "bootstrapServers: [a:9092, b:9092]",
                "bootstrapServers: ['a:9092,b:9092']",
                "bootstrapServers: PLAINTEXT://a:9092,INTERNAL://b:9092",
                "roles: Gateway, COORDINATOR",
                "advertise: SELF",
                "logFormat: JSON",
                "advertisedHost: ' muster1 '",
                "basePort: \"26592\"",
                "basePort: ' 26592 '",
                "maxConnections: 1_000",
                "maxConnections: 1e3",
                "maxConnections: +1000",
                "maxConnections: 0x3E8",
                "shards: 08",
                "createInternalTopics: \"true\"",
                "createInternalTopics: 'True'",
                "createInternalTopics: yes",
                "warmUp: no",
                "warmUp: 'OFF'",
                "firstRequestTimeout: 45 s",
                "firstRequestTimeout: 45 seconds",
                "firstRequestTimeout: 45000ms",
                "firstRequestTimeout: PT45S",
                "idleTimeout: 10min",
                "requestTimeout: 1m30s",
                "requestTimeout: 1 min 30 sec",
                "brokerWaitTimeout: 1.5s",
                "initialRebalanceDelay: 0",
                "requestMemoryMegabytes: 1GB",
                "requestMemoryMegabytes: 1Gi",
                "requestMemoryMegabytes: 1g",
                "replyMemoryMegabytes: 512MB",
                "replyMemoryMegabytes: 512 MiB",
                "replyMemoryMegabytes: 0.5GB",
                "maxRequestBytes: 10MB",
                "maxRequestBytes: 10240kB",
                "maxRequestBytes: 1.048576e+07",
            })
    void otherSpelling_givesTheSameConfiguration(String line) throws Exception {
        assertThat(read(with(line))).isEqualTo(read(CLEAN));
        assertThat(warnings).isEmpty();
    }

    @Test
    void singleBroker_needsNoList() throws Exception {
        assertThat(read(with("bootstrapServers: a:9092"))).isEqualTo(read(with("bootstrapServers: ['a:9092']")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "01", "010", "1.10", "no", "1e3", "0x1F", "1_0", "2026-01-01"})
    void name_isTheTextAsTyped(String name) throws Exception {
        MusterConfig config = read(CLEAN.replace("id: a", "id: " + name).replace("name: test", "name: " + name));

        assertThat(List.of(
                        config.cluster().name(),
                        config.node().id(),
                        config.self().id()))
                .containsOnly(name);
    }

    @Test
    void kafkasProperties_areTextsAsTyped_butFlagsAndNumbersAsKafkaSpellsThem() throws Exception {
        MusterConfig config = read(CLEAN.replace("upstream:\n", """
                upstream:
                  properties:
                    ssl.key.password: 0123
                    client.id: no
                    ssl.endpoint.identification.algorithm:
                    enable.metrics.push: no
                    request.timeout.ms: 30_000
                """));

        assertThat(config.upstream().properties())
                .isEqualTo(Map.of(
                        "ssl.key.password", "0123",
                        "client.id", "no",
                        "ssl.endpoint.identification.algorithm", "",
                        "enable.metrics.push", "false",
                        "request.timeout.ms", "30000"));
    }

    @ParameterizedTest
    @CsvSource({
        "requestPatience, retryTimeout",
        "patience, brokerWaitTimeout",
        "emptyGroupLook, emptyGroupCheckInterval"
    })
    void removedKey_isRefused(String removed, String key) throws Exception {
        assertThat(faults(CLEAN.replace(key, removed)))
                .singleElement()
                .asString()
                .contains(":" + lineOf(key) + ": unknown key ", "." + removed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "firstRequestTimeout: 45000               | with a unit (ms, s, m, h or d), such as 45000ms, but is 45000",
                "firstRequestTimeout: '45'                | such as 45s, but is 45",
                "maxConnections: 20.000                   | must be a whole number, but is 20.000",
                "maxConnections: 1k                       | must be a whole number, but is '1k'",
                "replyMemoryMegabytes: 1500kB             | must be a whole number of megabytes, or a size such as 1GB",
                "maxRequestBytes: 2GB                     | must be between 1024 and 1073741823 bytes, but is '2GB'",
                "advertisedHost: muster1:19092            | has a port; that belongs in gateway.basePort",
                "advertisedHost: '[::1]:19092'            | has a port",
                "advertisedHost: PLAINTEXT://muster1:9092 | is a URL",
                "advertisedHost: muster1,muster2          | is more than one host",
                "advertisedHost: ${MY_HOST}               | ${env:MY_HOST}",
                "advertisedHost: $MY_HOST                 | has a placeholder",
                "advertisedHost: '{pod}.example.com'      | has a placeholder",
                "advertisedHost: “muster1”                | has a character that no host name has",
                "advertisedHost: '*.example.com'          | has a character that no host name has",
                "advertisedHost: 19092                    | is a port without a host",
                "advertisedHost: '[muster1]'              | has brackets",
                "bootstrapServers: 9092                   | is a port without a host",
                "listenHost: 0.0.0.0:19092                | has a port",
                "listenHost: '*'                          | 0.0.0.0 listens on all interfaces",
                "bootstrapServers: a,b:9092               | 'a' has no port",
                "bootstrapServers: a:9092;b:9092          | is more than one host",
                "bootstrapServers: $BROKERS               | has a placeholder",
                "bootstrapServers: ','                    | must have at least one entry",
            })
    void wrongValue_isRefusedWithItsCause(String line, String cause) throws IOException {
        String key = line.substring(0, line.indexOf(':'));

        assertThat(faults(with(line))).singleElement().asString().contains(":" + lineOf(key) + ": ", key, cause);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "advertisedHost: 0.0.0.0        | only clients on this machine can use the gateway",
                "advertisedHost: '::'           | That address is for listenHost",
                "bootstrapServers: SSL://a:9092 | SSL:// has no effect, and Muster connects with PLAINTEXT",
            })
    void suspiciousValue_isTakenWithAWarning(String line, String cause) throws Exception {
        read(with(line));

        assertThat(warnings).singleElement().asString().contains(cause);
    }

    @Test
    void leadingZero_staysOctal_withAWarning() throws Exception {
        assertThat(read(with("shards: 010"))).isEqualTo(read(CLEAN));
        assertThat(warnings).singleElement().asString().contains(":3: cluster.shards is 8, because YAML reads");
    }

    @ParameterizedTest
    @ValueSource(strings = {"muster1:19092", "${MY_HOST}"})
    void wrongHost_thatTheProcessDoesNotUse_isOnlyAWarning(String host) throws Exception {
        read(with("advertisedHost: " + host).replace(", gateway]", "]"));

        assertThat(warnings).singleElement().asString().contains(":12: gateway.advertisedHost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"muster_1", "10.0.0.1", "'fe80::1%eth0'", "'[2001:db8::1]'", "muster1.example.com."})
    void unusualHost_isTaken(String host) throws Exception {
        read(with("advertisedHost: " + host));

        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @MethodSource
    void misplacedKey_getsAHint(String text, String fault) throws IOException {
        assertThat(faults(text)).singleElement().asString().contains(fault);
    }

    static Stream<Arguments> misplacedKey_getsAHint() {
        String property = "under upstream.properties, as in upstream: {properties: {security.protocol: ...}}";
        return Stream.of(
                arguments(
                        CLEAN.replace("  port: 9190\n", "") + "monitoring.port: 1",
                        "unknown key monitoring.port; a dot does not nest keys in YAML, so write monitoring: {port: ...}"),
                arguments(CLEAN.replace("  name: test\n", "") + "cluster.name: test", "write cluster: {name: ...}"),
                arguments(under("coordinator", "consumer.session.timeout: 45s"), "{consumer: {sessionTimeout: ...}}"),
                arguments(CLEAN + "upstream.security.protocol: SSL", property),
                arguments(under("upstream", "security.protocol: SSL"), property),
                arguments(under("upstream", "security: {protocol: SSL}"), property),
                arguments(under("upstream", "bootstrap.servers: a:9092"), "did you mean bootstrapServers?"),
                arguments(CLEAN + "advertised.listeners: a", "Muster's key is gateway: {advertisedHost: ...}"),
                arguments(CLEAN + "drainTimeout: 5s", "it belongs under gateway"),
                arguments(CLEAN + "disk:\n  logMegabytes=64", "write key: value, not key=value"),
                arguments(under("nodes", "- {id: b, raft: 'http://b:1', rpc: 'localhost:2'}"), "is a URL"),
                arguments("# Kafka\nnode.id=1\nlisteners = PLAINTEXT://:9092\n", "looks like a properties file"));
    }

    @Test
    void fileAsEditorsSaveIt_givesTheSameConfiguration() throws Exception {
        MusterConfig clean = read(CLEAN);
        String windows = "\uFEFF# café\r\n" + CLEAN.replace("\n", "\r\n");

        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertThat(read(windows.getBytes(charset))).as("%s", charset).isEqualTo(clean);
        }
        assertThat(read(("# café\n" + CLEAN).getBytes(StandardCharsets.ISO_8859_1)))
                .isEqualTo(clean);
        assertThat(read(CLEAN.replace("  ", "\u00A0\u00A0").replace(": ", ":\u00A0")))
                .isEqualTo(clean);
        assertThat(read(CLEAN.replace("raft:\n", "\t\n\t# Raft\nraft:\n"))).isEqualTo(clean);
        assertThat(read(CLEAN.replace(": ", ":\t")
                        .replace("}\n", "}\t# a node\n")
                        .replace("\n", "\t\n")))
                .isEqualTo(clean);
    }

    @Test
    void valueInAnotherEncoding_isRefusedWithItsLine() throws IOException {
        Path file = write(with("dataDirectory: café").getBytes(StandardCharsets.ISO_8859_1));

        assertThat(ConfigCheck.of(file, false).faults())
                .containsExactly(file + ":7: this line is not text in UTF-8; save the file as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "s",
                "1",
                "-1s",
                "PT-1S",
                "P1M",
                "1s1m",
                "1s1s",
                "1m30",
                "1,5s",
                "1.000ms",
                "0.0001s",
                "1y",
                "PT9999999999999999S"
            })
    void ambiguousOrImpossibleDuration_isNone(String text) {
        assertThat(ConfigDurations.parse(text)).isEmpty();
    }

    @Test
    void duration_ofAllUnits_isTheirSum() {
        assertThat(ConfigDurations.parse("1w1d1h1m1s1ms")).contains(Duration.parse("P8DT1H1M1.001S"));
    }

    /** The clean file with this line in place of the one that sets the same key. */
    private static String with(String line) {
        List<String> lines = new ArrayList<>(CLEAN.lines().toList());
        int index = lineOf(line.substring(0, line.indexOf(':'))) - 1;
        lines.set(index, lines.get(index).replaceFirst("\\S.*", "") + line);
        return String.join("\n", lines) + "\n";
    }

    private static String under(String section, String line) {
        return CLEAN.replace("\n" + section + ":\n", "\n" + section + ":\n  " + line + "\n");
    }

    private static int lineOf(String key) {
        return (int)
                CLEAN.substring(0, CLEAN.indexOf("  " + key + ":") + 1).lines().count();
    }

    private MusterConfig read(String text) throws IOException, InvalidConfigException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private MusterConfig read(byte[] content) throws IOException, InvalidConfigException {
        return ConfigFile.read(write(content), warnings::add);
    }

    private List<String> faults(String text) throws IOException {
        return ConfigCheck.of(write(text.getBytes(StandardCharsets.UTF_8)), false)
                .faults();
    }

    private Path write(byte[] content) throws IOException {
        return Files.write(directory.resolve("muster.yaml"), content);
    }
}
