package io.muster.cli.groups.steering;

import io.muster.cli.client.AdminOptions;
import io.muster.rpc.proto.AdminWire.StartOffset;
import picocli.CommandLine.Option;

/** The operator's choice for partitions that have records but no committed offset. */
public final class StartOffsetOption {
    @Option(
            names = "--uncommitted",
            paramLabel = "earliest|latest|none",
            description =
                    "Commits this offset first where a partition has none. Give the application's auto.offset.reset, or none to commit nothing."
                            + " Default: only empty partitions get one. The others are named, and keep a pause of consumers from starting.")
    private String policy = "";

    public StartOffset choice(AdminOptions options) {
        return switch (policy) {
            case "" -> StartOffset.START_OFFSET_UNSPECIFIED;
            case "earliest" -> StartOffset.START_OFFSET_EARLIEST;
            case "latest" -> StartOffset.START_OFFSET_LATEST;
            case "none" -> StartOffset.START_OFFSET_NONE;
            default ->
                throw options.usageError("--uncommitted must be earliest, latest or none, but is '" + policy + "'");
        };
    }
}
