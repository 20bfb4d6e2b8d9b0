package io.muster.cluster.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.PreviousRelease;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

/** The {@code muster} command of another release. It runs from that release's jars in this JVM, which saves a process per command. */
final class ReleaseCommands {
    private final ClassLoader release;

    ReleaseCommands(PreviousRelease previous) throws IOException {
        this.release = previous.newClassLoader();
    }

    /** Runs a command that must succeed, at the first node, and returns what it printed. */
    String require(String... command) {
        AdminRun run = run(FixtureNode.ALL.get(0), command);
        assertThat(run.exit()).as("%s: %s", List.of(command), run.output()).isZero();
        return run.output();
    }

    AdminRun run(FixtureNode node, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add("--admin=" + node.rpc());
        StringWriter output = new StringWriter();
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(release);
        try {
            Class<?> type = release.loadClass("picocli.CommandLine");
            Object line = type.getConstructor(Object.class).newInstance(release.loadClass("io.muster.cli.Main"));
            type.getMethod("setOut", PrintWriter.class).invoke(line, new PrintWriter(output));
            type.getMethod("setErr", PrintWriter.class).invoke(line, new PrintWriter(output));
            Object exit =
                    type.getMethod("execute", String[].class).invoke(line, (Object) arguments.toArray(String[]::new));
            return new AdminRun((Integer) exit, output.toString());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(arguments + " cannot be run", e);
        } finally {
            thread.setContextClassLoader(own);
        }
    }
}
