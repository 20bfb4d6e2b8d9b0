package io.muster.server.config;

import static io.muster.server.config.TypedConfig.withProperties;
import static io.muster.server.config.TypedConfig.withUpstream;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cli.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ${env:NAME}}, {@code ${file:PATH}} and Kafka's config providers. */
class ConfigVariablesTest {
    private static final String SERVERS = "bootstrapServers: ['kafka:9092']";
    private static final String SASL = "security.protocol: SASL_PLAINTEXT\n    sasl.mechanism: PLAIN";
    private static final String FILE_PROVIDER = provider("file", "File");

    private final Path directory;
    private final TypedConfig config;

    ConfigVariablesTest(@TempDir Path directory) {
        this.directory = directory;
        this.config = new TypedConfig(directory);
    }

    @Test
    void variables_inEveryKindOfValue_giveTheSameAsTheirText() throws Exception {
        String text = """
                cluster: {name: '<NAME>', shards: '<SHARDS>', takeOverClaims: '<FLAG>'}
                node: {id: 'node<SHARDS>', dataDirectory: ., roles: [coordinator, '<ROLE>']}
                nodes: [{id: node4, raft: '<HOST>:7071', rpc: 'localhost:<PORT>'}]
                upstream:
                  bootstrapServers: <BROKERS>
                  topicPollInterval: <SHARDS>s
                  properties:
                    request.timeout.ms: <PORT>
                """;
        String plain = text;
        for (String setting :
                "NAME=orders SHARDS=4 FLAG=true ROLE=gateway HOST=localhost PORT=7070 BROKERS=a:1,b:2".split(" ", -1)) {
            String[] parts = setting.split("=", 2);
            config.export(parts[0], parts[1]);
            config.write(parts[0], parts[1] + "\n");
            plain = plain.replace("<" + parts[0] + ">", parts[1]);
        }
        MusterConfig expected = config.read(plain);

        assertThat(expected.upstream().bootstrapServers()).containsExactly("a:1", "b:2");
        assertThat(config.read(text.replaceAll("<(\\w+)>", "\\${env:$1}"))).isEqualTo(expected);
        assertThat(config.read(text.replaceAll("<(\\w+)>", "\\${file:$1}"))).isEqualTo(expected);
    }

    @Test
    void whatCannotBeResolved_isOneFaultEach_withItsKeyAndLine() throws Exception {
        Files.write(directory.resolve("binary"), new byte[] {-1, -2});
        config.export("GARBLED", "gr\uFFFDn");

        assertThat(config.faults(withUpstream(
                        "bootstrapServers: ['${env:BROKER}:9092']",
                        "claimConnections: ${file:none}",
                        "brokerRetention: ${RETENTION}",
                        "topicPollInterval: ${env:POLL:-2s}",
                        "properties:",
                        "  ssl.key.password: ${env:KEY_PASSWORD}",
                        "  ssl.keystore.password: ${file:binary}",
                        "  ssl.truststore.password: ${file:secrets.properties:password}",
                        "  ssl.keystore.key: ${vault:kafka:key}",
                        "  sasl.jaas.config: ${env:GARBLED}")))
                .containsExactly(
                        "5: upstream.bootstrapServers: the environment variable BROKER is not set",
                        "6: upstream.claimConnections: there is no file none",
                        "7: upstream.brokerRetention: Muster does not replace ${RETENTION}; write ${env:RETENTION} for an environment variable, or ${file:PATH} for the content of a file",
                        "8: upstream.topicPollInterval: ${env:NAME} takes the name of an environment variable, and no default",
                        "10: upstream.properties: ssl.key.password: the environment variable KEY_PASSWORD is not set",
                        "11: upstream.properties: ssl.keystore.password: binary is not text in UTF-8",
                        "12: upstream.properties: ssl.truststore.password: there is no file secrets.properties:password; ${file:PATH:KEY} works only in upstream.properties, with Kafka's FileConfigProvider in config.providers",
                        "13: upstream.properties: ssl.keystore.key: there is no config provider vault; list it in config.providers, and set config.providers.vault.class",
                        "14: upstream.properties: sasl.jaas.config: the environment variable GARBLED has characters that this locale lacks; set LANG=C.UTF-8, or use ${file:PATH}");
    }

    @Test
    void variableInsideBracesWithoutQuotes_getsAHint() {
        assertThat(config.faults(withUpstream("bootstrapServers: [${env:BROKER}]")))
                .singleElement()
                .asString()
                .endsWith("inside [ ] or { }, put a value with ${...} in quotes");
    }

    @Test
    void file_losesOnlyItsLastNewline() throws Exception {
        config.write("unix", " a\nb \n\n");
        config.write("windows", "\uFEFFa\r\n");

        assertThat(config.properties("ssl.keystore.key: ${file:unix}", "ssl.key.password: ${file:windows}"))
                .isEqualTo(Map.of("ssl.keystore.key", " a\nb \n", "ssl.key.password", "a"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "plain",
                "a\"b",
                "a\\b\\",
                "it's; x=\"y\"",
                "two\nlines",
                "$1 // ${env:PASSWORD} $${file:x}",
                "grün€"
            })
    void anyPassword_reachesTheLoginModuleAsItIs(String password) throws Exception {
        config.export("PASSWORD", password);
        config.write("password", password + "\n");

        assertThat(passwordOf("\"${env:PASSWORD}\"")).isEqualTo(password);
        assertThat(passwordOf("'${file:password}'")).isEqualTo(password);
        assertThat(passwordOf("${env:PASSWORD}")).isEqualTo(password);
        assertThat(passwordOf("\"\\\"${env:PASSWORD}-${file:password}\"")).isEqualTo('"' + password + "-" + password);
        assertThat(config.warnings()).isEmpty();
    }

    @Test
    void wholeLogin_mayComeFromAVariable() throws Exception {
        String login =
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\" password=\"b\";";
        config.export("LOGIN", login);

        assertThat(config.properties(SASL, "sasl.jaas.config: ${env:LOGIN}")).containsEntry("sasl.jaas.config", login);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"${KAFKA_PASSWORD}\"",
                "${KAFKA_PASSWORD}",
                "\"${KAFKA_PASSWORD:-hunter2}\"",
                "\"${env.KAFKA_PASSWORD}\""
            })
    void shellVariableAsPassword_isRefusedWithTheFormToUse(String written) {
        assertThat(config.faults(withProperties(SASL, login(written))))
                .singleElement()
                .asString()
                .startsWith("9: upstream.properties: sasl.jaas.config: Muster does not replace ${")
                .contains("write ${env:KAFKA_PASSWORD}")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a${b", "${", "x${ab}y", "pa$${word}", "${a}${b}", "${7!}", "x${a:b}", "$Home", "${}"})
    void passwordThatMerelyLooksLikeAVariable_staysAsItIs(String password) throws Exception {
        assertThat(passwordOf('"' + password + '"')).isEqualTo(password);
        assertThat(config.warnings()).isEmpty();
        assertThat(config.properties("ssl.key.password: '" + password + "'")).containsValue(password);
    }

    @Test
    void shellVariableThatAReleaseRanWith_isOnlyWarnedOf() throws Exception {
        assertThat(config.properties(SASL, login("\"x${HUNTER}\""), "client.id: ${HOSTNAME}"))
                .containsEntry("client.id", "${HOSTNAME}");

        assertThat(config.warnings())
                .satisfiesExactly(
                        login -> assertThat(login).contains("write ${env:NAME}").doesNotContain("HUNTER"),
                        id -> assertThat(id).contains("write ${env:HOSTNAME}"));
    }

    @Test
    void directoryThatIsReallyNamedLikeAVariable_isTaken() throws Exception {
        Path data = Files.createDirectory(directory.resolve("${DATA}"));

        MusterConfig read = config.read(withUpstream(SERVERS).replace("Directory: .", "Directory: '" + data + "'"));

        assertThat(read.node().dataDirectory()).isEqualTo(data);
    }

    @Test
    void doubledDollar_givesTheVariableItself() throws Exception {
        assertThat(passwordOf("\"a$${env:B}\"")).isEqualTo("a${env:B}");
        assertThat(passwordOf("\"$${B}\"")).isEqualTo("${B}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "claimConnections: ${env:S}                  | hunter2",
                "claimConnections: ${env:S}                  | 7777777",
                "claimConnections: 1${env:S}                 | hunter2",
                "claimConnections: ${env:S}                  | hunter2hunter2hunter2hunter2hunter2hunter2hunter2hunter2hunter2hunter2",
                "shareCertificate: ${env:S}                  | hunter2",
                "brokerRetention: ${env:S}                   | hunter2",
                "brokerRetention: ${env:S}                   | 7777777",
                "properties: ${env:S}                        | hunter2",
                "properties: {security.protocol: '${env:S}'} | hunter2",
                "properties: {retries: 'x${env:S}'}          | hunter2",
                "properties: {sasl.jaas.config: '${env:S}'}  | a hunter2;",
                "properties: {security.protocol: SSL, ssl.truststore.location: '${env:S}'} | hunter2",
                "properties: {security.protocol: SSL, ssl.truststore.type: PEM, ssl.truststore.certificates: '${env:S}'} | hunter2",
            })
    void valueOfAVariable_isInNoMessage(String line, String secret) {
        config.export("S", secret);

        assertThat(config.faults(withUpstream(SERVERS, line)))
                .singleElement()
                .asString()
                .doesNotContain("hunter", "777");
        assertThat(config.warnings().toString()).doesNotContain("hunter", "777");
    }

    @Test
    void secretWhereItsPathBelongs_isNotShown() throws Exception {
        config.write("secret", "hunter2//hunter2/\n");

        assertThat(config.faults(
                        withUpstream(SERVERS).replace("name: test", "name: test, secretFile: '${file:secret}'")))
                .containsExactly("1: cluster.secretFile: ${file:secret} cannot be read");
    }

    @Test
    void message_showsTheVariable_andLeavesOtherKeysAlone() {
        config.export("ONE", "1");
        config.export("BROKERS", "a:1, b:2 hunter2");

        assertThat(config.faults(withUpstream(
                        "bootstrapServers: ${env:BROKERS}", "topicPollInterval: ${env:ONE}s", "claimConnections: 0")))
                .satisfiesExactly(
                        servers ->
                                assertThat(servers).contains("${env:BROKERS}").doesNotContain("hunter2"),
                        number -> assertThat(number).contains("between 1 and 10000"));
    }

    @Test
    void checkConfig_showsNoValueOfAVariable() throws Exception {
        config.write("secret", "hunter2\n");
        Path file = config.write(
                "muster.yaml", withProperties("security.protocol: ${file:secret}", login("${file:secret}")));

        for (String format : new String[] {"", "-o json "}) {
            CommandRun run = CommandRun.of("check-config --offline " + format + "%s", file);
            assertThat(run.exit()).isEqualTo(1);
            assertThat(run.output()).contains("Invalid value ${file:secret}").doesNotContain("hunter2");
        }
    }

    @Test
    void providersOfKafka_workUnderAnyName_alsoBesideMustersForms() throws Exception {
        Path secrets = config.write(
                "secrets.properties", "password=a\"b\nagain=${file:" + directory + "/secrets.properties:password}");
        config.write("token", "from a directory");
        config.export("ALLOWED", directory.toString());

        Map<String, String> properties = config.properties(
                "config.providers: file, env, dir",
                FILE_PROVIDER,
                "config.providers.file.param.allowed.paths: ${env:ALLOWED}",
                provider("env", "EnvVar"),
                provider("dir", "Directory"),
                SASL,
                login("\"${file:" + secrets + ":password}\""),
                "ssl.key.password: ${file:" + secrets + ":again}",
                "ssl.keystore.password: ${env:PATH}",
                "ssl.truststore.password: ${dir:" + directory + ":token} and ${file:token}");

        assertThat(passwordIn(properties)).isEqualTo("a\"b");
        assertThat(properties)
                .containsEntry("ssl.key.password", "${file:" + secrets + ":password}")
                .containsEntry("ssl.keystore.password", System.getenv("PATH"))
                .containsEntry("ssl.truststore.password", "from a directory and from a directory")
                .as("Kafka's client would resolve the values again")
                .doesNotContainKey("config.providers");
    }

    @Test
    void protocolFromAProvider_isKnownToTheGatewaysOwnConnections() throws Exception {
        Path secrets = config.write("secrets.properties", "protocol=SASL_SSL");

        MusterConfig read = config.read(withProperties(
                "config.providers: file", FILE_PROVIDER, "security.protocol: ${file:" + secrets + ":protocol}"));

        assertThat(read.upstreamConfig().usesTls()).isTrue();
        assertThat(read.upstreamConfig().usesSasl()).isTrue();
    }

    @Test
    void backslashFromAProvider_meansWhatItDoesInKafka_withAWarning() throws Exception {
        config.write("password", "a\\\"b");

        Map<String, String> properties = config.properties(
                "config.providers: dir",
                provider("dir", "Directory"),
                SASL,
                login("\"${dir:" + directory + ":password}\""));

        assertThat(passwordIn(properties)).isEqualTo("a\"b");
        assertThat(config.warnings()).singleElement().asString().contains("begins an escape");
    }

    @Test
    void providerWithoutAnAnswer_isAFault() throws Exception {
        Path secrets = config.write("secrets.properties", "a=b");
        config.export("PATH", "not for the provider's variables");

        assertThat(config.faults(withProperties(
                        "ssl.key.password: ${file:" + secrets + ":password}",
                        "ssl.keystore.password: ${env:PATH}",
                        "ssl.truststore.password: ${vault:a:b}",
                        "config.providers: [file, env, vault]",
                        FILE_PROVIDER,
                        provider("env", "EnvVar"),
                        "config.providers.env.param.allowlist.pattern: KAFKA_.*",
                        provider("vault", "Vault"))))
                .satisfiesExactly(
                        key -> assertThat(key)
                                .isEqualTo(
                                        "7: upstream.properties: ssl.key.password: the config provider file has no value for ${file:secrets.properties:password}"),
                        allowed -> assertThat(allowed).endsWith("the config provider env has no value for ${env:PATH}"),
                        plugIn ->
                                assertThat(plugIn).contains("the config provider vault failed", "VaultConfigProvider"));
    }

    @Test
    void coordinatorThatAsksNoBroker_needsNoSecret() throws Exception {
        String text = withUpstream("properties: {ssl.key.password: '${env:NONE}'}")
                .replace("dataDirectory: .", "dataDirectory: ., roles: [coordinator]");

        assertThat(config.read(text).upstream().properties()).isEmpty();
    }

    private String passwordOf(String written) throws Exception {
        return passwordIn(config.properties(SASL, login(written)));
    }

    /** As Kafka's client reads it. */
    private static String passwordIn(Map<String, String> properties) {
        return (String) JaasContext.loadClientContext(
                        Map.of("sasl.jaas.config", new Password(properties.get("sasl.jaas.config"))))
                .configurationEntries()
                .get(0)
                .getOptions()
                .get("password");
    }

    private static String login(String password) {
        return "sasl.jaas.config: org.apache.kafka.common.security.plain.PlainLoginModule required username=\"muster\" password="
                + password + ";";
    }

    private static String provider(String name, String kind) {
        return "config.providers." + name + ".class: org.apache.kafka.common.config.provider." + kind
                + "ConfigProvider";
    }
}
