package io.muster.cluster.nodes;

import io.muster.cluster.kafka.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The distribution of the release before this one. {@code -Dupgrade.distribution=DIRECTORY} names an unpacked one. Otherwise it is built
 * from {@code -Dupgrade.from=REF}, by default the newest release before HEAD, and kept in {@code target/previous-release}.
 */
public record PreviousRelease(Path home) {
    /** Finds or builds it. A build needs git, tar and mvn, and takes minutes. */
    public static PreviousRelease find() throws IOException {
        return find(System.getProperty("upgrade.from", "last"));
    }

    /** Builds this commit, unless an unpacked distribution is named. */
    public static PreviousRelease find(String ref) throws IOException {
        String kept = System.getProperty("upgrade.distribution");
        return kept == null ? of(ref) : new PreviousRelease(Path.of(kept).toAbsolutePath());
    }

    /** Builds a commit of this repository, unless that was done before. */
    public static PreviousRelease of(String ref) throws IOException {
        List<String> said = run(Path.of("."), "./build-release.sh", ref).lines().toList();
        return new PreviousRelease(Path.of(said.getLast()));
    }

    /** The jars of a node. */
    public String classPath() {
        try (Stream<Path> jars = Files.list(home.resolve("lib"))) {
            return jars.map(Path::toString).sorted().collect(Collectors.joining(File.pathSeparator));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Loads its classes, and none of this build's. */
    public URLClassLoader newClassLoader() throws IOException {
        List<URL> jars = new ArrayList<>();
        for (String jar : classPath().split(File.pathSeparator, -1)) {
            jars.add(Path.of(jar).toUri().toURL());
        }
        return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** Its {@code bin/muster}. */
    String launcher() {
        return home.resolve("bin/muster").toString();
    }

    /** Runs its own {@code muster} command, which must succeed; the arguments are separated by blanks. */
    public String muster(String arguments) throws IOException {
        Stream<String> launcher = Stream.of(launcher());
        return run(
                home, Stream.concat(launcher, Stream.of(arguments.split(" "))).toArray(String[]::new));
    }

    private static String run(Path directory, String... command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        // Earlier launchers lack these options, and Java's warnings would mix with the output.
        builder.environment().put("MUSTER_JVM_OPTIONS", String.join(" ", ChildProcess.ACCESS));
        Process process = builder.start();
        String said = process.inputReader().lines().collect(Collectors.joining("\n"));
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(List.of(command) + " failed: " + said);
        }
        return said;
    }
}
