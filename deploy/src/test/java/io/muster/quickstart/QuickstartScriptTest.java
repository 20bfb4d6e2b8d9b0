package io.muster.quickstart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cli.CommandRun;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code deploy/quickstart.sh} in an empty project. A script stands in for the long build, and prints lines of Maven's log. */
class QuickstartScriptTest {
    private static final String MVN = """
        #!/bin/sh
        echo '[INFO] -------------------------< io.muster:storage >--------------------------'
        echo '[INFO] Downloading from central: one.pom'
        echo '[INFO] Downloading from central: one.jar'
        echo '[INFO] Compiling 9 source files with javac [debug parameters release 17] to target/classes'
        if [ -e broken ]; then
          cat broken
          exit 1
        fi
        bin=deploy/target/muster-1/muster-1/bin
        mkdir -p $bin
        printf '#!/bin/sh\\necho muster "$@"\\n' >$bin/muster
        chmod +x $bin/muster
        """;

    @TempDir
    Path root;

    @BeforeEach
    void createProject() throws IOException {
        Files.writeString(root.resolve("pom.xml"), "<version>1</version>\n");
        for (String module : List.of(
                "storage",
                "raft-state-machine",
                "raft-state-machine/core",
                "raft-state-machine/link",
                "raft-state-machine/admin",
                "raft-state-machine/messages",
                "wire-gateway",
                "deploy")) {
            Files.createDirectories(root.resolve(module).resolve("src/main"));
            Files.createFile(root.resolve(module).resolve("pom.xml"));
        }
        Files.copy(Path.of("quickstart.sh"), root.resolve("deploy/quickstart.sh"));
        assertThat(Files.writeString(root.resolve("mvn"), MVN).toFile().setExecutable(true))
                .isTrue();
    }

    @Test
    void script_namesEachStep_andBuildsAgainOnlyAfterAChange() throws Exception {
        assertThat(run().output())
                .containsOnlyOnce("downloading")
                .containsSubsequence("storage: compiling 9 source files", "built", "muster quickstart --once");
        assertThat(run().output()).isEqualTo("muster quickstart --once\n");

        Files.setLastModifiedTime(
                root.resolve("storage/src/main"), FileTime.from(Instant.now().plusSeconds(5)));

        assertThat(run().output()).contains("Building Muster");
    }

    @Test
    void script_whenTheBuildFails_showsWhy_andRunsNothing() throws Exception {
        Files.writeString(root.resolve("broken"), "[ERROR] Store.java:[1,1] cannot find symbol\n");
        CommandRun run = run();
        run.assertFailed(1, "[ERROR] Store.java:[1,1] cannot find symbol");
        assertThat(run.output()).doesNotContain("muster quickstart");

        Files.writeString(root.resolve("broken"), "JAVA_HOME is not defined correctly\n");
        run().assertFailed(1, "JAVA_HOME is not defined correctly");
    }

    private CommandRun run() throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder("bash", root.resolve("deploy/quickstart.sh").toString(), "--once");
        builder.environment().put("PATH", root + File.pathSeparator + System.getenv("PATH"));
        Process script = builder.redirectErrorStream(true).start();
        String output = new String(script.getInputStream().readAllBytes(), UTF_8);
        return new CommandRun(script.waitFor(), output);
    }
}
