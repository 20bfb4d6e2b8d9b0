package io.muster.cli.cluster;

import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.OutputOptions;
import io.muster.cli.client.Table;
import io.muster.node.data.StartException;
import io.muster.server.NodeRecovery;
import io.muster.server.config.ConfigFile;
import io.muster.server.config.yaml.InvalidConfigException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster nodes recover}. */
@Command(
        name = "recover",
        description =
                "After most nodes are lost for good: makes a stopped node a new cluster of its own, which 'nodes add' can grow."
                        + " Without --confirm it only shows what would be kept and lost.",
        footer = {
            "%nExamples:",
            "  muster nodes recover --config /etc/muster/muster.yaml",
            "  muster nodes recover --config /etc/muster/muster.yaml --confirm"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class RecoverCommand implements Callable<Integer> {
    private static final String CONSEQUENCES = """
            Kept: these groups with their configs, topologies and history. Committed offsets are in Kafka and do not change.
            Lost: whatever the other nodes agreed on after these entries. All members of all groups rejoin.""";

    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            description = "The surviving node's configuration.")
    private Path configFile;

    @Option(
            names = "--confirm",
            description = "Carries the recovery out. The other nodes' data can never be used again.")
    private boolean confirmed;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() {
        try {
            NodeRecovery.Report report = NodeRecovery.run(ConfigFile.read(configFile), confirmed);
            return output.print(new Output(text(report), json(report)));
        } catch (InvalidConfigException | StartException e) {
            return output.fail(e.getMessage());
        }
    }

    private static String text(NodeRecovery.Report report) {
        Table table = new Table("SHARD", "LAST TERM", "LAST INDEX", "GROUPS");
        report.shards().forEach(shard -> table.row(shard.shard(), shard.term(), shard.index(), shard.groups()));
        List<String> lines = new ArrayList<>(List.of(table.toString(), "", CONSEQUENCES));
        if (!report.lostNodes().isEmpty()) {
            lines.add("Given up: " + String.join(", ", report.lostNodes()) + ".");
        }
        if (!report.runningNodes().isEmpty()) {
            lines.add("Still running, and to be stopped first: " + String.join(", ", report.runningNodes()) + ".");
        }
        lines.add(
                report.isCarriedOut()
                        ? "Recovered as incarnation %s; the old data is in %s.%nStart this node, then add others with 'muster nodes add'."
                                .formatted(report.incarnation(), report.oldData())
                        : "Nothing was changed. Repeat with --confirm.");
        return String.join(System.lineSeparator(), lines);
    }

    private static Json json(NodeRecovery.Report report) {
        return new Json()
                .put("recovered", report.isCarriedOut())
                .put("shards", report.shards())
                .put("lostNodes", report.lostNodes())
                .put("runningNodes", report.runningNodes())
                .put("incarnation", report.incarnation())
                .put("oldData", report.oldData());
    }
}
