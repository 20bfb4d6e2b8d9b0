package io.muster.cli;

import io.muster.raft.config.SkippedEntry;
import io.muster.server.NodeMain;
import io.muster.server.SingleNode;
import io.muster.server.SingleNodeFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code muster server}. */
@Command(
        name = "server",
        description = "Runs a node: a coordinator, a gateway, or both.",
        footer = {
            "%nExamples:",
            "  muster server --bootstrap-server localhost:9092",
            "  muster server --config /etc/muster/muster.yaml"
        },
        exitCodeList = {
            "0:Stopped by SIGTERM.",
            "1:Cannot start.",
            "2:Wrong usage.",
            "70:Must not go on; the log says why."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ServerCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--config", paramLabel = "FILE", description = "The node's configuration (YAML).")
    private @Nullable Path file;

    @Option(
            names = "--bootstrap-server",
            split = ",",
            paramLabel = "HOST:PORT",
            description = "Instead of --config: runs one node on loopback, which shows all groups of these brokers.")
    private List<String> bootstrapServers = List.of();

    @Option(
            names = "--command-config",
            paramLabel = "PROPERTIES",
            description = "With --bootstrap-server: a file of Kafka client properties.")
    private @Nullable Path properties;

    @Option(
            names = "--data",
            paramLabel = "DIRECTORY",
            description = "With --bootstrap-server: where the node keeps its data. Default: ~/.local/state/muster")
    private @Nullable Path data;

    @Option(
            names = "--skip-entry",
            paramLabel = "SHARD:TERM:INDEX",
            description = "Passes over this entry of a shard's log, which no node can apply; what it changes is lost."
                    + " Start every node of the cluster with it. A node that cannot apply an entry names it.")
    private List<String> skippedEntries = List.of();

    @Override
    public Integer call() throws InterruptedException {
        CommandLine command = spec.commandLine();
        if (file != null && bootstrapServers.isEmpty() && properties == null && data == null) {
            return NodeMain.run(file, skipped(), command.getErr());
        }
        if (file != null || bootstrapServers.isEmpty()) {
            throw new ParameterException(
                    command, "give either --config FILE, or --bootstrap-server HOST:PORT with its options");
        }
        Path directory = Objects.requireNonNullElseGet(data, SingleNodeFiles::defaultDirectory);
        return new SingleNode(
                        bootstrapServers,
                        properties,
                        new SingleNodeFiles(directory.toAbsolutePath().normalize()))
                .run(skipped(), command.getOut(), command.getErr());
    }

    private Set<SkippedEntry> skipped() {
        try {
            return skippedEntries.stream().map(SkippedEntry::parse).collect(Collectors.toSet());
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--skip-entry: " + e.getMessage());
        }
    }
}
