package io.muster.cli.client;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.support.Printable;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option {@code -o}, and the printing of answers and failures that goes with it. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class OutputOptions {
    private static final int FAILED = 1;

    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-o", "--output"},
            defaultValue = "table",
            paramLabel = "FORMAT",
            description = "table (default) or json.")
    private Format format;

    private String lastUpdate = "";

    /** How an answer is shown. */
    enum Format {
        table,
        json
    }

    boolean isJson() {
        return format == Format.json;
    }

    /** Prints an answer in the chosen format; returns its exit code. */
    public int print(Output output) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(format == Format.json ? output.json() : output.text());
        out.flush();
        return output.exitCode();
    }

    /** The exception for wrong usage: its message is printed before the usage, and the exit code is 2. */
    public ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** Prints why the command failed; returns the exit code. */
    public int fail(@Nullable String reason) {
        progress("muster: " + reason);
        return FAILED;
    }

    /** Prints a line to standard error, where it does not disturb JSON. */
    public void progress(String line) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(Printable.lines(line));
        err.flush();
    }

    /**
     * Prints an update of {@code --watch} that differs from the last: a table under the time, or JSON as one line. Returns
     * false once nobody reads the output, as behind {@code | head}.
     */
    boolean printUpdate(Output output) {
        PrintWriter out = spec.commandLine().getOut();
        boolean json = format == Format.json;
        String next = json ? output.json().replaceAll("\\r?\\n *", "") : output.text();
        if (!next.equals(lastUpdate)) {
            lastUpdate = next;
            out.println(json ? next : "--- %s%n%s%n".formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS), next));
        }
        return !out.checkError() && !System.out.checkError();
    }
}
