package io.muster.cli.cluster;

import io.muster.backup.BackupException;
import io.muster.backup.BackupReader;
import io.muster.backup.BackupSummary;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.OutputOptions;
import io.muster.node.data.Restore;
import io.muster.node.data.StartException;
import io.muster.server.NodeRestore;
import io.muster.server.config.ConfigFile;
import io.muster.server.config.MusterConfig;
import io.muster.server.config.yaml.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster restore}. */
@Command(
        name = "restore",
        description =
                "Restores a backup into the empty data directory of one stopped node. The other nodes start with empty directories"
                        + " and copy from it. The restored cluster takes all groups away from the old one.",
        footer = {
            "%nExamples:",
            "  muster restore muster.backup --check",
            "  muster restore muster.backup --config /etc/muster/muster.yaml"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class RestoreCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "A file from muster backup.")
    private Path file;

    @Option(names = "--config", paramLabel = "FILE", description = "The configuration of the node to restore into.")
    private @Nullable Path configFile;

    @Option(names = "--check", description = "Instead of --config: only checks the file and shows what it holds.")
    private boolean check;

    @Option(
            names = "--change-shards",
            description = "Spreads the groups over the configuration's number of shards, if the backup has another.")
    private boolean changesShards;

    @Mixin
    private OutputOptions output;

    @Override
    public Integer call() {
        if (check == (configFile != null)) {
            throw output.usageError("give either --config FILE or --check");
        }
        try {
            return output.print(configFile == null ? checked() : restored(ConfigFile.read(configFile)));
        } catch (BackupException | InvalidConfigException | StartException e) {
            return output.fail(e.getMessage());
        } catch (IOException e) {
            return output.fail(file + " was not restored: " + BackupText.reason(e));
        }
    }

    private Output checked() throws IOException {
        BackupSummary backup = BackupReader.check(file);
        return new Output(
                file + " is complete, and this version can restore it." + System.lineSeparator()
                        + BackupText.text(backup),
                BackupText.json(file, backup));
    }

    private Output restored(MusterConfig config) throws IOException, StartException {
        Restore.Outcome outcome = NodeRestore.run(file, config, changesShards);
        Json json = BackupText.json(file, outcome.backup())
                .put("dataDirectory", config.node().dataDirectory().toString())
                .put("newIncarnation", outcome.incarnation())
                .put("newShards", config.cluster().shards());
        String text =
                "%s%nRestored into %s as incarnation %s, with %s shard(s).%nNow start this node, and all other nodes with empty data directories."
                        .formatted(
                                BackupText.text(outcome.backup()),
                                config.node().dataDirectory(),
                                outcome.incarnation(),
                                config.cluster().shards());
        return new Output(text, json);
    }
}
