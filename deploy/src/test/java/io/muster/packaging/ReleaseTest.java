package io.muster.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cli.CommandRun;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code deploy/release.sh} in a repository with the real poms and changelog. A script stands in for {@code .ci/run}. */
@Tag("full")
class ReleaseTest {
    private static final String DESCRIPTORS = "raft-state-machine/src/test/resources/admin-api";
    private static final String SURFACES = "cluster-tests/src/test/resources/surfaces";
    private static final String CI = """
        #!/bin/sh
        [ -z "$FAIL" ] || exit 1
        mkdir -p deploy/target/packages raft-state-machine/target
        name=muster-$(awk -F '[<>]' '/<version>/ { print $3; exit }' pom.xml)
        touch "deploy/target/$name.tar.gz"
        case $* in *-Dsbom.phase=package*) touch "deploy/target/packages/$name.cdx.json" ;; esac
        git describe --always --dirty --abbrev=40 >target/built-from
        echo renewed >raft-state-machine/target/admin-api.binpb
        case $* in *-Dsurface.record=this*)
          mkdir -p cluster-tests/target/surface
          echo facts >cluster-tests/target/surface/this.txt
          echo example >cluster-tests/target/surface/this.yaml
        esac
        """;

    @TempDir
    Path repository;

    @Test
    void version_followsTheChangelog() throws IOException {
        assertVersionFollowsChangelog(Path.of(".."));
    }

    @Test
    void release_isTagged_andWorkGoesOnWithTheNextSnapshot() throws Exception {
        createRepository();

        shell("deploy/release.sh 90.1.0").assertSucceeded();

        assertThat(shell("git status --porcelain").output()).isEmpty();
        assertThat(Built.versionInPom(repository.resolve("deploy/pom.xml"))).isEqualTo("90.1.1-SNAPSHOT");
        assertVersionFollowsChangelog(repository);
        assertThat(repository.resolve("deploy/target/packages/SHA256SUMS"))
                .content()
                .contains("muster-90.1.0.tar.gz", "muster-90.1.0.cdx.json");
        assertThat(repository.resolve(DESCRIPTORS + "/90.1.0.binpb")).hasContent("renewed");
        assertThat(repository.resolve(SURFACES + "/90.1.0.txt")).hasContent("facts");
        assertThat(repository.resolve(SURFACES + "/90.1.0.yaml")).hasContent("example");
        shell("deploy/release.sh 90.0.9").assertFailed(1, "not above the last release, 90.1.0");
        shell("deploy/release.sh 90.1.0").assertFailed(1, "exists");
        shell("deploy/release.sh 90.2.0").assertFailed(1, "nothing under Unreleased");

        shell("git checkout -q v90.1.0").assertSucceeded();
        assertThat(Matches.of(
                        "<version>(90.*)<",
                        shell("git ls-files '*pom.xml' | xargs cat").output()))
                .hasSize(10)
                .containsOnly("90.1.0");
        assertVersionFollowsChangelog(repository);
        assertThat(repository.resolve("target/built-from"))
                .as("the packages name the tagged commit")
                .hasContent(shell("git rev-parse HEAD").output());
    }

    @Test
    void release_thatIsRefusedOrFails_changesNothing() throws Exception {
        createRepository();

        shell("deploy/release.sh v90").assertFailed(1, "usage");
        shell("FAIL=yes deploy/release.sh 90.1.0").assertFailed(1, "the files are as they were");

        assertThat(shell("git status --porcelain; git tag").output()).isEmpty();
        assertThat(shell("git log --format=%s").output()).isEqualToIgnoringNewLines("Begin");
        shell("echo mine >>CHANGELOG.md; deploy/release.sh 90.1.0").assertFailed(1, "commit or remove your changes");
        assertThat(repository.resolve("CHANGELOG.md")).content().endsWith("mine\n");
    }

    /** The pom has the newest release's version, or a snapshot above it. */
    private static void assertVersionFollowsChangelog(Path root) throws IOException {
        List<String> headings = Matches.of("(?m)^## (.*)", Files.readString(root.resolve("CHANGELOG.md")));
        assertThat(headings.get(0)).isEqualTo("Unreleased");
        List<Version> releases = headings.stream()
                .skip(1)
                .map(heading -> Version.parse(heading.replaceFirst(" - \\d{4}-\\d\\d-\\d\\d$", "")))
                .toList();
        assertThat(releases).doesNotHaveDuplicates().isSortedAccordingTo(Comparator.reverseOrder());

        String version = Built.versionInPom(root.resolve("pom.xml"));
        if (version.endsWith("-SNAPSHOT")) {
            assertThat(releases).allMatch(release -> release.compareTo(Version.parse(version)) < 0);
        } else {
            assertThat(releases).startsWith(Version.parse(version));
        }
    }

    private void createRepository() throws Exception {
        Files.writeString(Files.createDirectory(repository.resolve("target")).resolve("mvn"), "#!/bin/sh\n");
        Files.writeString(Files.createDirectory(repository.resolve(".ci")).resolve("run"), CI);
        shell("""
                (cd "$OLDPWD/.." && tar c .gitignore CHANGELOG.md pom.xml */pom.xml raft-state-machine/*/pom.xml deploy/release.sh %s) | tar x
                awk '{ print } /^## Unreleased/ { print "- A change." }' CHANGELOG.md >target/log
                mv target/log CHANGELOG.md
                chmod +x target/mvn .ci/run
                git init -q
                git config user.name Tester
                git config user.email tester@example.com
                git add -A
                git commit -qm Begin
                """.formatted(DESCRIPTORS + " " + SURFACES)).assertSucceeded();
    }

    /** The developer's own settings of git stay out, and so does the repository of a hook that runs the build. */
    private CommandRun shell(String script) throws Exception {
        String path = "PATH=" + repository.resolve("target") + ":" + System.getenv("PATH");
        return Programs.run("env", "-i", path, "bash", "-ec", "cd \"$0\"\n" + script, repository);
    }
}
