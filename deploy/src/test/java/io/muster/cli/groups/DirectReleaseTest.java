package io.muster.cli.groups;

import io.muster.cli.CommandRun;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What fails before a broker has answered. {@code EmergencyContract} releases real groups. */
class DirectReleaseTest {
    private final String closedPort = "127.0.0.1:" + TestPorts.find(1).get(0);

    @ParameterizedTest
    @CsvSource({
        "--all, say whose claims to remove",
        "--cluster a, give either GROUP or --all",
        "--all --cluster a/b, --cluster may hold letters",
        "--all --cluster a --wait, --wait needs a node",
        "--all --cluster a --admin 127.0.0.1:1, --admin is for a node",
        "--all --cluster a --tls-directory certs, --tls-directory is for a node",
        "--all --cluster a --timeout 0, --timeout must be 1 or more"
    })
    void optionsThatDoNotGoTogether_areWrongUsage(String options, String message) {
        CommandRun.of("groups release --bootstrap-server %s " + options, closedPort)
                .assertFailed(2, message);
    }

    @Test
    void executeOrCluster_withoutBrokers_releasesNothingThroughANode() {
        CommandRun.of("groups release --all --execute --admin %s", closedPort).assertFailed(2, "has no dry run");
        CommandRun.of("groups release --all --cluster a --admin %s", closedPort)
                .assertFailed(2, "need --bootstrap-server");
    }

    @Test
    void unusableFileOrAddress_isNamed(@TempDir Path dir) throws IOException {
        String upstream = "upstream: {bootstrapServers: ['" + closedPort + "']}\n";
        Path unnamed = Files.writeString(dir.resolve("unnamed.yaml"), upstream);
        Path named = Files.writeString(
                dir.resolve("named.yaml"),
                upstream + "cluster: {name: '${file:name}', secretFile: '${env:NOT_ON_THIS_MACHINE}'}\n");
        Files.writeString(dir.resolve("name"), "blue");

        CommandRun.of("groups release --all --config %s", unnamed).assertFailed(1, "cluster.name is missing");
        CommandRun.of("groups release --all --config %s", named).assertFailed(1, "no broker answers. " + closedPort);
        CommandRun.of("groups release --all --config %s --command-config %s", named, dir.resolve("absent"))
                .assertFailed(1, "--command-config: ");
    }
}
