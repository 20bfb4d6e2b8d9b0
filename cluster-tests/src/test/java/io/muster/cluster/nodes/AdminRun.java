package io.muster.cluster.nodes;

import io.muster.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import picocli.CommandLine;

/** The exit code of a {@code muster} command that ran in the test's process, and all that it printed. */
public record AdminRun(int exit, String output) {
    /** Runs a command. */
    public static AdminRun of(List<String> arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int exit = new CommandLine(Main.class).setOut(writer).setErr(writer).execute(arguments.toArray(String[]::new));
        return new AdminRun(exit, output.toString());
    }
}
