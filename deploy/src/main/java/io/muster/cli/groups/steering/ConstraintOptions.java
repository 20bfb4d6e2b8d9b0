package io.muster.cli.groups.steering;

import io.muster.cli.client.AdminOptions;
import io.muster.core.value.steering.ConstraintRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code groups pause} and {@code members drain} share. */
final class ConstraintOptions {
    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "Ends by itself after this time, such as 90s, 15m or 2h; at most 30d. Default: no limit.")
    private @Nullable String duration;

    @Option(names = "--note", paramLabel = "TEXT", description = "Shown in the history, and by describe and explain.")
    private String note = "";

    @Option(names = "--no-wait", description = "Returns once it is stored, and does not wait for the members.")
    private boolean noWait;

    /** 0 without a limit. */
    long durationMillis(AdminOptions options) {
        return duration == null ? 0 : options.forMillis(duration, ConstraintRequest.MAX_MILLIS, "30d");
    }

    String note() {
        return note;
    }

    boolean waits() {
        return !noWait;
    }
}
