package io.muster.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchivesTest {
    @TempDir
    private Path cache;

    @Test
    void useOrWrite_withoutCache_addsNothing() {
        ClassArchives archives = new ClassArchives("", true);

        assertThat(archives.useOrWrite("node", 1)).isEmpty();
        assertThat(archives.use("node")).isEmpty();
    }

    @Test
    void useOrWrite_inARunThatIsEndedByHand_writesNothing() {
        ClassArchives archives = new ClassArchives(cache.resolve("1").toString(), false);

        assertThat(archives.useOrWrite("node", 1)).isEmpty();
    }

    @Test
    void useOrWrite_firstRun_writesUnderAnotherNameThanItUses() {
        ClassArchives archives = new ClassArchives(cache.resolve("1").toString(), true);

        assertThat(archives.use("node")).isEmpty();
        assertThat(archives.useOrWrite("node", 1))
                .first()
                .asString()
                .startsWith("-XX:ArchiveClassesAtExit=" + cache.resolve("1-node.jsa."))
                .endsWith(ProcessHandle.current().pid() + ".new");
    }

    @Test
    void useOrWrite_twoChildrenOfOneKind_writeDifferentFiles() {
        ClassArchives archives = new ClassArchives(cache.resolve("1").toString(), true);

        assertThat(archives.useOrWrite("node", 1)).isNotEqualTo(archives.useOrWrite("node", 2));
        assertThat(ClassArchives.isWrittenWith(archives.useOrWrite("node", 1))).isTrue();
    }

    @Test
    void useOrWrite_withArchiveOfItsKind_usesIt() throws IOException {
        Path archive = Files.createFile(cache.resolve("1-node.jsa"));
        ClassArchives archives = new ClassArchives(cache.resolve("1").toString(), true);

        assertThat(archives.useOrWrite("node", 1)).containsExactly("-XX:SharedArchiveFile=" + archive);
        assertThat(ClassArchives.isWrittenWith(archives.useOrWrite("node", 1))).isFalse();
        assertThat(archives.use("kafka")).isEmpty();
    }
}
