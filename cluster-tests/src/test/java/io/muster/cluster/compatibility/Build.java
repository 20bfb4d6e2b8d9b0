package io.muster.cluster.compatibility;

import io.muster.cli.Main;
import io.muster.cluster.kafka.ChildProcess;
import io.muster.cluster.nodes.EmbeddedNode;
import io.muster.cluster.nodes.PreviousRelease;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** This build or a release, whose commands run in the tests' JVM. */
abstract class Build {
    static final Build THIS = new Current();

    private final ClassLoader classes;

    /** How a command ended, and its standard output and error. */
    record Run(int exit, String out, String err) {}

    private Build(ClassLoader classes) {
        this.classes = classes;
    }

    /** @param ref the release's commit or tag */
    static Build of(String ref, PreviousRelease release) throws IOException {
        return new Released(ref, release);
    }

    /** A file of the sources, by its path from their root; empty if this build has none. */
    abstract String source(String path) throws IOException;

    /** May return before the node serves. */
    abstract AutoCloseable startNode(Path config);

    Class<?> load(String name) throws ClassNotFoundException {
        return classes.loadClass(name);
    }

    CommandLine commandLine() throws ClassNotFoundException {
        return new CommandLine(load(Main.class.getName()));
    }

    Run run(List<String> arguments) throws Exception {
        Properties busyMachine = new Properties();
        busyMachine.setProperty("connect-timeout", "20");
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = inside(() -> commandLine()
                .setDefaultValueProvider(new CommandLine.PropertiesDefaultProvider(busyMachine))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments.toArray(String[]::new)));
        return new Run(exit, out.toString(), err.toString());
    }

    /** Kafka's client finds classes through the thread. */
    <T> T inside(Callable<T> work) throws Exception {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(classes);
        try {
            return work.call();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static final class Current extends Build {
        Current() {
            super(Main.class.getClassLoader());
        }

        @Override
        String source(String path) throws IOException {
            return Files.readString(Path.of("..", path));
        }

        @Override
        AutoCloseable startNode(Path config) {
            return EmbeddedNode.start(config, InstantSource.system());
        }
    }

    private static final class Released extends Build {
        private final String ref;
        private final PreviousRelease release;

        Released(String ref, PreviousRelease release) throws IOException {
            super(loaderOf(release));
            this.ref = ref;
            this.release = release;
        }

        /** Shares only picocli with the tests. */
        private static ClassLoader loaderOf(PreviousRelease release) throws IOException {
            List<URL> jars = new ArrayList<>();
            for (String jar : release.classPath().split(File.pathSeparator)) {
                jars.add(Path.of(jar).toUri().toURL());
            }
            return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
                @Override
                protected Class<?> findClass(String name) throws ClassNotFoundException {
                    return name.startsWith("picocli.") ? Class.forName(name) : super.findClass(name);
                }
            };
        }

        @Override
        String source(String path) throws IOException {
            Process git = new ProcessBuilder("git", "show", ref + ":" + path).start();
            return git.inputReader().lines().map(line -> line + "\n").collect(Collectors.joining());
        }

        @Override
        AutoCloseable startNode(Path config) {
            String launcher = release.home().resolve("bin/muster").toString();
            return ChildProcess.startScript(
                    ref,
                    Path.of("target", "muster", "surface-" + ref + ".log"),
                    List.of("env", "MUSTER_CACHE=", launcher, "server", "--config", config.toString()));
        }
    }
}
