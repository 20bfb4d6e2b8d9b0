package io.muster.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RocksLibraryTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void load_leavesNoFile(@TempDir Path fallback) throws IOException {
        RocksLibrary.load(fallback);

        List<String> mapped;
        try (Stream<String> maps = Files.lines(Path.of("/proc/self/maps"))) {
            mapped = maps.filter(line -> line.contains("librocksdbjni")).toList();
        }
        assertThat(mapped).isNotEmpty().allSatisfy(line -> assertThat(line).endsWith("(deleted)"));
    }

    @Test
    void store_opensWithoutATemporaryDirectory_andLeavesNoFile(@TempDir Path directory) throws Exception {
        assertOpensAStore(List.of(), directory.resolve("missing"), directory);
    }

    @Test
    @Tag("full")
    @EnabledOnOs(OS.LINUX)
    void store_opensIfTheTemporaryDirectoryIsMountedNoexec(@TempDir Path temporary, @TempDir Path directory)
            throws Exception {
        List<String> mounting = List.of(
                "unshare",
                "--mount",
                "sh",
                "-ec",
                "mount -t tmpfs -o noexec none \"$0\"; exec \"$@\"",
                temporary.toString());
        assumeTrue(
                exitCode(Stream.concat(mounting.stream(), Stream.of("true")).toList()) == 0, "nothing can be mounted");

        assertOpensAStore(mounting, temporary, directory);
    }

    private static void assertOpensAStore(List<String> prefix, Path temporary, Path directory) throws Exception {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                Opener.class.getName(),
                directory.resolve("store").toString()));

        assertThat(exitCode(command)).isZero();
        assertThat(directory.toFile().list()).containsExactly("store");
    }

    private static int exitCode(List<String> command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().remove(NativeLibraries.VARIABLE);
        Process process = builder.start();
        process.getInputStream().transferTo(System.err);
        return process.waitFor();
    }

    /** A process loads the library only once, so each case has its own. */
    static final class Opener {
        private Opener() {}

        public static void main(String[] args) {
            RocksShardStore.open(Path.of(args[0])).close();
        }
    }
}
