package io.muster.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cli.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/steps.sh} with the real Maven and pom, in a project whose only tests are those of {@code ci/SampleTest.java}. */
@Tag("full")
class CiStepsTest {
    @TempDir
    Path project;

    @BeforeEach
    void createProject() throws Exception {
        shell("""
                (cd "$OLDPWD/.." && tar c .ci .mvn storage/pom.xml storage/src/test-support) | tar x
                sed '/<module>/ { /storage/!d; }' "$OLDPWD/../pom.xml" >pom.xml
                mkdir -p storage/src/test/java
                cp "$OLDPWD/src/test/resources/ci/SampleTest.java" storage/src/test/java
                touch runs
                """).assertSucceeded();
    }

    @Test
    void waitThatRanOutOnce_isNamedAsFlaky_andTheRunPasses() throws Exception {
        CommandRun run = shell("source .ci/steps.sh; tests sample test -o -Dtest='SampleTest#slowOnce'; finish");

        run.assertSucceeded();
        assertThat(lastLines(run))
                .anyMatch(line -> line.startsWith("FLAKY SampleTest#slowOnce "))
                .noneMatch(line -> line.startsWith("FAILED"));
        assertThat(runs()).containsExactly("slowOnce", "slowOnce");
        assertThat(run.output()).containsPattern("slowest classes.*\n +\\d+  SampleTest\n");
    }

    @Test
    void failedAssertion_isNeverRepeated_andFailsTheRun() throws Exception {
        CommandRun run = shell("source .ci/steps.sh; tests sample test -o; finish");

        assertThat(run.exit()).as(run.output()).isEqualTo(1);
        assertThat(Matches.of("(?m)^FAILED SampleTest#(\\w+)", String.join("\n", lastLines(run))))
                .containsOnly("wrongOnce", "wrongOnceInAWait", "slowAndWrongOnce", "cases", "slowAlways");
        assertThat(runs())
                .containsOnlyOnce("wrongOnce", "wrongOnceInAWait", "slowAndWrongOnce", "wrongCase")
                .filteredOn(List.of("slowOnce", "slowAlways")::contains)
                .hasSize(4);
    }

    @Test
    void jvmThatDies_failsTheRun_althoughItsOtherTestsHavePassed() throws Exception {
        Files.writeString(project.resolve("storage/src/test/java/SampleTest.java"), """
                import org.junit.jupiter.api.*;
                class SampleTest {
                    @Test void passes() {}
                    @AfterAll static void dies() { Runtime.getRuntime().halt(0); }
                }
                """);

        CommandRun run = shell("source .ci/steps.sh; tests sample test -o; finish");

        run.assertFailed(1, "FAILED the step sample;");
    }

    @Test
    void failedStep_letsTheNextOneRun_andFailsTheRun() throws Exception {
        CommandRun run = shell("source .ci/steps.sh; step first false; step second touch done; finish");

        run.assertFailed(1, "FAILED the step first");
        assertThat(project.resolve("done")).exists();
    }

    private List<String> runs() throws Exception {
        return Files.readAllLines(project.resolve("runs"));
    }

    private static List<String> lastLines(CommandRun run) {
        return run.output()
                .lines()
                .dropWhile(line -> !line.startsWith("==== The run took"))
                .toList();
    }

    private CommandRun shell(String script) throws Exception {
        return Programs.run("bash", "-uo", "pipefail", "-c", "cd \"$0\"\n" + script, project);
    }
}
