package io.muster.cli.client;

import io.muster.cli.client.AdminOptions.Output;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Prints the updates of {@code --watch} that differ from the last: tables under the time, JSON as one line each. */
public final class WatchOutput {
    /** The description of every {@code --watch}. */
    public static final String HELP = "Prints again after each change, until Ctrl-C. With -o json: one line each time.";

    private final PrintWriter out;
    private final OutputOptions.Format format;
    private String last = "";

    WatchOutput(PrintWriter out, OutputOptions.Format format) {
        this.out = out;
        this.format = format;
    }

    /** Returns false once nobody reads the output, as behind {@code | head}. */
    boolean print(Output output) {
        boolean json = format == OutputOptions.Format.json;
        String next = json ? output.json().replaceAll("\\r?\\n *", "") : output.text();
        if (!next.equals(last)) {
            last = next;
            out.println(json ? next : "--- %s%n%s%n".formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS), next));
        }
        return !out.checkError() && !System.out.checkError();
    }
}
