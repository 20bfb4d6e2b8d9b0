package io.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What the command line says when it is used wrongly or cannot reach anybody. */
class MainTest {
    private final PrintStream usualErr = System.err;
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @BeforeEach
    void listenToStandardError() {
        System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void giveStandardErrorBack() {
        System.setErr(usualErr);
    }

    @Test
    void everyCommand_hasHelp() {
        assertThat(Main.execute("server", "--help")).isZero();
        assertThat(Main.execute("groups", "--help")).isZero();
        assertThat(Main.execute("groups", "describe", "--help")).isZero();
        assertThat(Main.execute("quickstart", "--help")).isZero();
    }

    @Test
    void everyCommand_hasAnExampleAndItsExitCodes() {
        assertThat(leaves(new CommandLine(Main.class)))
                .allSatisfy(command -> assertThat(command.getUsageMessage()).contains("Example", "Exit codes"));
    }

    private static Stream<CommandLine> leaves(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command)
                : command.getSubcommands().values().stream().flatMap(MainTest::leaves);
    }

    @ParameterizedTest
    @ValueSource(strings = {"somewhere", "somewhere:99999", "somewhere:0", ":7070", "a b:7070"})
    void adminAddress_thatIsNone_isWrongUsage(String address) {
        int exit = Main.execute("groups", "list", "--admin", address);

        assertThat(exit).isEqualTo(2);
        assertThat(said()).startsWith("--admin must be HOST:PORT of a node's rpc address, but is '" + address + "'");
    }

    @Test
    void timeout_thatIsOverAtOnce_isWrongUsage() {
        int exit = Main.execute("groups", "list", "--admin", "127.0.0.1:1", "--timeout", "0");

        assertThat(exit).isEqualTo(2);
        assertThat(said()).startsWith("--timeout must be 1 or more, but is 0");
    }

    @ParameterizedTest
    @CsvSource({"5, 1", "5s, 1", "2m, 1", "1m30s, 1", "PT45S, 1", "1500ms, 2", "-1, 2", "soon, 2"})
    void timeout_isWholeSeconds_withOrWithoutAUnit(String timeout, int exit) {
        assertThat(Main.execute("groups", "list", "--admin", "127.0.0.1:1", "--timeout=" + timeout))
                .isEqualTo(exit);
    }

    @Test
    void wrongUsage_pointsToTheHelp_insteadOfPrintingIt() {
        int exit = Main.execute("groups", "describe");

        assertThat(exit).isEqualTo(2);
        assertThat(said().lines())
                .containsExactly("Missing required parameter: 'GROUP'", "See 'muster groups describe --help'.");
    }

    @Test
    void wrongUsage_ofACommandThatAlsoHasSubcommands_pointsToTheHelp() {
        assertThat(Main.execute("groups", "topology")).isEqualTo(2);
        assertThat(said().lines())
                .containsExactly("Missing required parameter: 'GROUP'", "See 'muster groups topology --help'.");
    }

    @Test
    void checkBroker_withBadInput_saysWhatIsWrong_beforeItConnects() {
        assertThat(Main.execute("check-broker")).isEqualTo(2);
        assertThat(Main.execute("check-broker", "--bootstrap-server", "127.0.0.1:1", "--prefix", "a b"))
                .isEqualTo(2);
        assertThat(Main.execute("check-broker", "--bootstrap-server", "127.0.0.1"))
                .isEqualTo(1);
        assertThat(Main.execute(
                        "check-broker", "--bootstrap-server", "127.0.0.1:1", "--command-config", "absent.properties"))
                .isEqualTo(1);
        assertThat(Main.execute("check-broker", "absent.yaml")).isEqualTo(1);

        assertThat(said())
                .contains(
                        "or --bootstrap-server",
                        "--prefix may hold",
                        "bootstrapServers",
                        "absent.properties",
                        "absent.yaml cannot be read");
    }

    @Test
    void missingCommand_getsTheListOfCommands() {
        assertThat(Main.execute("groups")).isEqualTo(2);
        assertThat(said()).contains("explain", "release");
    }

    @Test
    void memberToRemove_whoIsNotNamed_isWrongUsage() {
        int exit = Main.execute("members", "remove", "group", "--admin", "127.0.0.1:1");

        assertThat(exit).isEqualTo(2);
        assertThat(said()).startsWith("say which member: MEMBER or --instance");
    }

    @Test
    void adminAddress_whereNobodyListens_isReportedInOneLine() {
        int exit = Main.execute("groups", "list", "--admin", "127.0.0.1:1");

        assertThat(exit).isEqualTo(1);
        assertThat(said()).isEqualToIgnoringNewLines("muster: 127.0.0.1:1 cannot be reached");
    }

    @Test
    @Timeout(60)
    void quickstart_onceWithoutDemo_isWrongUsage() {
        int exit = Main.execute("quickstart", "--once", "--no-demo");

        assertThat(exit).isEqualTo(2);
        assertThat(said()).contains("cannot be combined with --no-demo");
    }

    @ParameterizedTest
    @CsvSource({"--once", "--no-demo"})
    @Timeout(60)
    void quickstart_loadBalancingWithAnOptionOfTheWordCount_isWrongUsage(String option) {
        int exit = Main.execute("quickstart", "--load-balancing", option);

        assertThat(exit).isEqualTo(2);
        assertThat(said()).contains("--load-balancing cannot be combined");
    }

    @ParameterizedTest
    @CsvSource({"--no-demo", "--load-balancing", "--secure", "--data=target/unused"})
    @Timeout(60)
    void quickstart_directRecordsWithAnUnsupportedOption_isWrongUsage(String option) {
        int exit = Main.execute("quickstart", "--direct-records", option);

        assertThat(exit).isEqualTo(2);
        assertThat(said()).contains("--direct-records cannot be combined");
    }

    @ParameterizedTest
    @CsvSource({"coordinator, 1", "gateway, 0"})
    @Timeout(60)
    void skipEntry_ofALogThatTheNodeLacks_isRefused(String role, int shard, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("muster.yaml"), """
                cluster: {name: test}
                node: {id: a, roles: [%s], dataDirectory: '%s'}
                nodes: [{id: a, raft: 'localhost:1', rpc: 'localhost:2'}]
                upstream: {bootstrapServers: ['localhost:3']}
                """.formatted(role, directory));

        int exit = Main.execute("server", "--config", file.toString(), "--skip-entry", shard + ":2:3");

        assertThat(exit).isEqualTo(1);
        assertThat(said()).contains("this node has no log of shard " + shard);
    }

    private String said() {
        return said.toString(StandardCharsets.UTF_8);
    }

    @Test
    void help_isACommand() {
        assertThat(CommandRun.of("help").output())
                .isEqualTo(CommandRun.of("--help").output());
        assertThat(CommandRun.of("help groups explain").output()).contains("Usage: muster groups explain");
    }
}
