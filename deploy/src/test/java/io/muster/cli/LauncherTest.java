package io.muster.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code bin/muster} script. A scripted {@code java} forces the timing that real launchers hit only by chance. */
final class LauncherTest {
    /** Leaves an archive when asked to. While it checks one, another launcher takes that archive. */
    private static final String JAVA = """
        #!/usr/bin/env bash
        for option; do
          case $option in
            -XX:ArchiveClassesAtExit=*) touch "${option#*=}" ;;
            -XX:SharedArchiveFile=*.new) file=${option#*=}; mv "$file" "${file%.*.new}" ;;
          esac
        done
        echo "$@"
        """;

    @TempDir
    Path home;

    @BeforeEach
    void install() throws IOException {
        Path bin = Files.createDirectory(home.resolve("bin"));
        Files.createDirectory(home.resolve("lib"));
        Files.copy(Path.of("src/main/bin/muster"), bin.resolve("muster"));
        assertThat(Files.writeString(bin.resolve("java"), JAVA).toFile().setExecutable(true))
                .isTrue();
    }

    @Test
    void serverAndCheckConfig_getTheSameHeap_andTwiceAsMuchDirectMemory() throws Exception {
        for (String command : List.of("server", "check-config")) {
            assertThat(launch(command, Map.of())).contains("-Xmx1g -XX:MaxDirectMemorySize=2g");
            assertThat(launch(command, Map.of("MUSTER_HEAP", "400m")))
                    .contains("-Xmx400m -XX:MaxDirectMemorySize=800m");
        }
    }

    @Test
    void heap_takesTheUnitsOfTheConfiguration() throws Exception {
        for (String heap : List.of("512MB", "512Mi", "512 MiB")) {
            assertThat(launch("server", Map.of("MUSTER_HEAP", heap))).contains("-Xms512M ", "-Xmx512M ");
        }
    }

    @Test
    void directMemory_followsTheUsersOptions() throws Exception {
        assertThat(launch("server", Map.of("MUSTER_JVM_OPTIONS", "-Xmx8g"))).contains("-XX:MaxDirectMemorySize=16g");
        assertThat(launch("server", Map.of("JAVA_TOOL_OPTIONS", "-XX:MaxDirectMemorySize=5g")))
                .doesNotContain("MaxDirectMemorySize");
    }

    @Test
    void launcher_whenAnotherAdoptsTheClassArchiveFirst_startsWithIt() throws Exception {
        assertThat(launch()).contains("-XX:ArchiveClassesAtExit");

        assertThat(launch()).contains("-XX:SharedArchiveFile", "io.muster.cli.Main doctor");
    }

    @Test
    void commandThatAStopWaitsFor_writesNoClassArchive() throws Exception {
        Files.createFile(Files.createDirectory(home.resolve("lib-quickstart")).resolve("kafka_2.13.jar"));

        for (String command : List.of("server", "quickstart", "cluster status --watch", "members drain g m")) {
            assertThat(launch(command, Map.of())).doesNotContain("-XX:ArchiveClassesAtExit", "archives.write=true");
        }
        assertThat(launch("quickstart --once", Map.of())).contains("-XX:ArchiveClassesAtExit", "archives.write=true");
    }

    @Test
    void server_usesTheClassArchiveOfTheCommands() throws Exception {
        assertThat(launch()).contains("-XX:ArchiveClassesAtExit");

        assertThat(launch("server", Map.of())).contains("-XX:SharedArchiveFile");
    }

    @Test
    void aheadOfTimeCache_replacesTheClassArchive() throws Exception {
        assertThat(launch()).contains("-XX:ArchiveClassesAtExit");

        assertThat(launch("server", Map.of("MUSTER_JVM_OPTIONS", "-XX:AOTCache=node.aot")))
                .contains("-XX:AOTCache=node.aot")
                .doesNotContain("-Xshare", "-XX:SharedArchiveFile");
    }

    @Test
    void plugins_followTheOwnJars_forTheServerAndCheckConfig(@TempDir Path other) throws Exception {
        Path plugins = Files.createDirectory(home.resolve("plugins"));
        assertThat(launch()).contains("/lib/* io.muster");

        Files.createFile(plugins.resolve("login.jar"));
        Files.createFile(other.resolve("login.jar"));

        assertThat(launch("server", Map.of())).contains("/lib/*:" + plugins + "/* io.muster");
        assertThat(launch("check-config", Map.of("MUSTER_PLUGINS", other.toString())))
                .contains("/lib/*:" + other + "/* io.muster");
    }

    @Test
    void classArchive_isMadeAnew_whenThePluginsChange() throws Exception {
        // Given
        Path plugins = Files.createDirectory(home.resolve("plugins"));
        assertThat(launch() + launch()).contains("-XX:SharedArchiveFile");

        for (String jar : List.of("first.jar", "second.jar")) {
            // When
            Files.createFile(plugins.resolve(jar));

            // Then
            assertThat(launch()).contains("-XX:ArchiveClassesAtExit");
            assertThat(launch()).contains("-XX:SharedArchiveFile");
        }
    }

    private String launch() throws IOException, InterruptedException {
        return launch("doctor", Map.of());
    }

    private String launch(String command, Map<String, String> environment) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder("bash", home.resolve("bin/muster").toString());
        builder.command().addAll(List.of(command.split(" ")));
        builder.environment().put("JAVA_HOME", home.toString());
        builder.environment().keySet().removeIf(name -> name.startsWith("MUSTER_"));
        builder.environment().putAll(environment);
        Process launcher = builder.redirectErrorStream(true).start();
        String output = new String(launcher.getInputStream().readAllBytes(), UTF_8);
        assertThat(launcher.waitFor()).as(output).isZero();
        return output;
    }
}
