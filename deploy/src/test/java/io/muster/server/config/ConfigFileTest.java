package io.muster.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.cli.CommandRun;
import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.config.ConnectionLimits;
import io.muster.gateway.config.GatewayConfig.Advertise;
import io.muster.server.config.MusterConfig.Role;
import io.muster.server.config.yaml.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigFileTest {
    @TempDir
    private Path directory;

    @Test
    void read_withRequiredKeysOnly_takesTheDefaults() throws Exception {
        MusterConfig config = ConfigFile.read(file(minimal()));

        assertThat(config.coordinator()).isEqualTo(CoordinatorConfig.defaults("test"));
        assertThat(config.node().roles()).containsExactlyInAnyOrder(Role.COORDINATOR, Role.GATEWAY);
        assertThat(config.cluster().shards()).isEqualTo(1);
        assertThat(config.gateway().location().basePort()).isEqualTo(19_092);
        assertThat(config.self().rpc()).hasToString("localhost:7070");
        assertThat(config.monitoring())
                .isEqualTo(new MonitoringConfig(
                        "127.0.0.1", 0, false, "", 1_000, new ConsoleConfig("127.0.0.1", 0, List.of(), true)));
    }

    @ParameterizedTest
    @CsvSource({"1s, 1000", "25s, 25000", "10m, 600000", "1h, 3600000"})
    void read_withEmptyGroupRelease_keepsTheClaimForAllOfIt(String value, long millis) throws Exception {
        MusterConfig without = ConfigFile.read(file(minimal()));
        MusterConfig config = ConfigFile.read(file(minimal() + "coordinator: {emptyGroupRelease: " + value + "}"));

        assertThat(config.coordinator().retention().emptyGroupHoldMillis()).isEqualTo(millis);
        assertThat(config.coordinator().retention().emptyGroupReleaseMillis()).isEqualTo(millis);
        assertThat(config.cluster().sharedSettings())
                .as("what doctor compares")
                .isNotEqualTo(without.cluster().sharedSettings());
    }

    @Test
    void read_withStandbyReplicas_acceptsUpToTheMaximum() throws Exception {
        MusterConfig config = ConfigFile.read(file(minimal() + "coordinator: {streams: {numStandbyReplicas: 2}}"));
        Path tooMany = file(minimal() + "coordinator: {streams: {numStandbyReplicas: 3}}");

        assertThat(config.coordinator().onlyStreams().numStandbyReplicas()).isEqualTo(2);
        assertThatThrownBy(() -> ConfigFile.read(tooMany))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageEndingWith(
                        "coordinator.streams.numStandbyReplicas must be at most maxStandbyReplicas (2), but is 3");
    }

    @Test
    void read_ofTheExample_givesThreeNodesWithTheDefaults() throws Exception {
        CommandRun.of("certs --out %s --node tls=muster1", directory).assertSucceeded();
        String example = Files.readString(Path.of("src/main/config/muster.yaml"))
                .replace("/var/lib/muster", directory.toString())
                .replace("/etc/muster", directory.toString());

        MusterConfig config = ConfigFile.read(file(example), Assertions::fail);

        assertThat(config.coordinator()).isEqualTo(CoordinatorConfig.defaults("muster"));
        assertThat(config.raft()).isEqualTo(ConfigFile.read(file(minimal())).raft());
        assertThat(config.gateway().limits()).isEqualTo(ConnectionLimits.defaults());
        assertThat(config.cluster().nodes()).hasSize(3);
        assertThat(config.monitoring().address()).isPresent();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name: test            | name: test, shard: 1              | unknown key cluster.shard",
                "name: test            | name: test, shards: many          | cluster.shards must be a whole number, but is 'many'",
                "name: test            | name: test, shards: 65            | cluster.shards must be between 1 and 64, but is 65",
                "name: test            | shards: 1                         | cluster.name is missing",
                "name: test            | name: 'a b'                       | cluster.name may hold letters",
                "id: node1, data       | id: node9, data                   | node.id is 'node9', but the list of nodes has no such id",
                "id: node1, data       | id: node1, roles: [broker], data  | node.roles may hold coordinator and gateway, not 'broker'",
                "DIRECTORY             | /no/such/directory                | node.dataDirectory: there is no directory",
                "localhost:7071        | localhost                         | nodes[0].raft must be host:port",
                "topicPollInterval: 2s | topicPollInterval: 2              | upstream.topicPollInterval must be a duration with a unit",
                "topicPollInterval: 2s | topicPollInterval: soon           | upstream.topicPollInterval must be a duration",
                "topicPollInterval: 2s | topicPollInterval: 1d             | upstream.topicPollInterval must be between 100ms and 10m",
                "topicPollInterval: 2s | topicPollInterval: 2s, a: {b: [c] | is not valid YAML",
                "topicPollInterval: 2s | properties: {security.protocol: ssl, ssl.keystore.location: k} | upstream.shareCertificate",
                "topicPollInterval: 2s | properties: {security.protocol: SSL, ssl.truststore.location: t} | upstream.properties: Failed to load",
            })
    void read_withAMistake_saysItInOneLine(String right, String wrong, String expectedError) throws IOException {
        Path file = file(minimal().replace(right.equals("DIRECTORY") ? directory.toString() : right, wrong));

        assertThatThrownBy(() -> ConfigFile.read(file))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(expectedError)
                .message()
                .doesNotContain("\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rw-------|sixteen characters| ",
                "r--------|sixteen characters| ",
                "rw-r-----|sixteen characters|can be read or written by others than its owner",
                "rw----r--|sixteen characters|can be read or written by others than its owner",
                "rw-------|too short|must hold one line of 16 characters or more",
                "NONE|sixteen characters|cannot be read",
            })
    void read_ofASecret_isForItsOwnerOnly(String permissions, String text, String expectedError) throws Exception {
        Path secret = permissions.equals("NONE") ? directory.resolve("none") : secret(permissions, text);
        Path file = file(minimal().replace("name: test", "name: test, secretFile: " + secret));

        if (expectedError == null) {
            assertThat(ConfigFile.read(file).cluster().credentials()).isNotNull();
        } else {
            assertThatThrownBy(() -> ConfigFile.read(file))
                    .isInstanceOf(InvalidConfigException.class)
                    .hasMessageContaining("cluster.secretFile: " + secret + " " + expectedError);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"muster1:7071", "0.0.0.0:7071", "10.0.0.1:7071", "127.0.0.1.example:7071"})
    void read_ofAddressesThatOthersCanReach_needsCredentials(String raft) throws Exception {
        String open = minimal().replace("localhost:7071", raft);

        assertThatThrownBy(() -> ConfigFile.read(file(open)))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("cluster.tlsDirectory is missing");
        String withSecret = open.replace(
                "name: test",
                "name: test, allowPlaintext: true, secretFile: " + secret("rw-------", "sixteen characters or more"));
        assertThat(ConfigFile.read(file(withSecret)).cluster().credentials()).isNotNull();
    }

    @Test
    void read_ofAListenHostThatOthersCanReach_needsCredentials() throws IOException {
        Path file = file(minimal().replace("id: node1, data", "id: node1, listenHost: 0.0.0.0, data"));

        assertThatThrownBy(() -> ConfigFile.read(file))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("cluster.tlsDirectory is missing");
    }

    private Path secret(String permissions, String text) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "secret", ""), text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "maxRequestBytes: 100      | gateway.maxRequestBytes must be between 1024 and 1073741823",
                "maxGroupRequestBytes: 0   | gateway.maxGroupRequestBytes must be between 1024 and 4194304",
                "requestMemoryMegabytes: 9 | gateway.requestMemoryMegabytes must hold gateway.maxRequestBytes",
                "replyMemoryMegabytes: 0   | gateway.replyMemoryMegabytes must be between 1 and 1048576",
                "advertise: some           | gateway.advertise must be all or self",
                "idleTimeout: 1s           | gateway.idleTimeout must be between 10s and 7d",
            })
    void read_withAMistakeOfTheGateway_saysIt(String wrong, String expectedError) throws IOException {
        Path file = file(minimal() + "gateway: {" + wrong + "}");

        assertThatThrownBy(() -> ConfigFile.read(file))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(expectedError);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "localhost | basePort: 19092          | ALL",
                "localhost | advertise: self          | SELF",
                "muster1   | advertisedHost: muster1  | ALL",
                "muster1   | basePort: 19092          | SELF",
                "muster1   | advertise: all           | ALL",
            })
    void advertise_isAllByDefault_unlessOtherMachinesWouldBeToldALoopbackAddress(
            String nodeHost, String gateway, Advertise expected) throws Exception {
        String rest = minimal()
                .replace("localhost:707", nodeHost + ":707")
                .replace(
                        "name: test",
                        "name: test, allowPlaintext: true, secretFile: "
                                + secret("rw-------", "sixteen characters or more"));

        MusterConfig config = ConfigFile.read(file(rest + "gateway: {" + gateway + "}"));

        assertThat(config.gateway().advertise()).isEqualTo(expected);
    }

    @Test
    void groupsOfTheMetrics_mustBeAPattern_andNeedAPort() throws Exception {
        List<String> warnings = new ArrayList<>();
        ConfigFile.read(file(minimal() + "monitoring: {groups: 'orders.*'}"), warnings::add);
        Path glob = file(minimal() + "monitoring: {port: 9190, groups: '*'}");

        assertThat(warnings).singleElement().asString().contains("no effect without monitoring.port");
        assertThatThrownBy(() -> ConfigFile.read(glob))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("monitoring.groups must be a regular expression such as '.*'");
    }

    @Test
    void groupsOfTheMetrics_asAWildcardOrAList_warnWithTheFormThatWorks() throws Exception {
        Map<String, String> meant = Map.of(
                "orders-*", "orders-.*",
                "orders,billing", "orders|billing",
                "orders | billing", "orders|billing",
                "orders*, *-eu, a.*", "orders.*|.*-eu|a.*");
        for (Map.Entry<String, String> each : meant.entrySet()) {
            assertThat(warningsOfGroups(each.getKey()))
                    .singleElement()
                    .asString()
                    .contains("write '" + each.getValue() + "'");
            assertThat(warningsOfGroups(each.getValue())).isEmpty();
        }
        for (String sound :
                List.of(".*", "a\\d*", "a{1,3}", "[a,b*]*", "(ab)*", "a\\,b", "\\Qa*\\E", "\\pL*", "my group")) {
            assertThat(warningsOfGroups(sound)).as(sound).isEmpty();
        }
    }

    private List<String> warningsOfGroups(String pattern) throws Exception {
        List<String> warnings = new ArrayList<>();
        ConfigFile.read(file(minimal() + "monitoring: {port: 9190, groups: '" + pattern + "'}"), warnings::add);
        return warnings;
    }

    @ParameterizedTest
    @CsvSource({"consumer, true, false", "streams, false, true"})
    void loadBalancing_needsTheSampler(String type, boolean consumer, boolean streams) throws Exception {
        String on = minimal() + "coordinator: {" + type + ": {loadBalancing: true}}\n";
        String noSampler = "health: {enabled: false}";

        assertThat(ConfigFile.read(file(on)).coordinator().loadBalancing())
                .isEqualTo(new CoordinatorConfig.LoadBalancing(consumer, streams, true));
        assertThat(ConfigFile.read(file(minimal() + noSampler)).coordinator().loadBalancing())
                .isEqualTo(new CoordinatorConfig.LoadBalancing(false, false, false));
        assertThatThrownBy(() -> ConfigFile.read(file(on + noSampler)))
                .hasMessageContaining("coordinator." + type + ".loadBalancing needs health.enabled");
    }

    @Test
    void read_ofNoFile_saysSo() {
        assertThatThrownBy(() -> ConfigFile.read(directory.resolve("none.yaml")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageEndingWith("none.yaml cannot be read");
    }

    private String minimal() {
        return """
                cluster: {name: test}
                node: {id: node1, dataDirectory: "%s"}
                nodes: [{id: node1, raft: "localhost:7071", rpc: "localhost:7070"}]
                upstream: {bootstrapServers: ["localhost:9092"], topicPollInterval: 2s}
                """.formatted(directory);
    }

    private Path file(String content) throws IOException {
        return Files.writeString(directory.resolve("muster.yaml"), content);
    }
}
