package io.muster.cli.cluster;

import io.muster.backup.BackupOrigin;
import io.muster.backup.BackupSummary;
import io.muster.cli.client.Table;
import io.muster.support.ByteSizes;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;

/** Shows what a backup holds. */
final class BackupText {
    private BackupText() {}

    static String text(BackupSummary backup) {
        BackupOrigin origin = backup.origin();
        Table shards = new Table("SHARD", "TERM", "INDEX");
        for (int shard = 0; shard < backup.shards().size(); shard++) {
            shards.row(
                    shard,
                    backup.shards().get(shard).term(),
                    backup.shards().get(shard).index());
        }
        return String.join(
                System.lineSeparator(),
                "Cluster:   %s, incarnation %s".formatted(origin.clusterName(), origin.incarnation()),
                "Taken:     %s on %s".formatted(origin.takenAt().truncatedTo(ChronoUnit.SECONDS), origin.nodeId()),
                "Versions:  Muster %s, feature level %s, backup format %s"
                        .formatted(origin.musterVersion(), backup.featureLevel(), backup.formatVersion()),
                "Content:   %s group(s), %s".formatted(backup.groups(), ByteSizes.text(backup.fileBytes())),
                "Checksum:  " + backup.checksum(),
                shards.toString());
    }

    static Map<String, Object> json(Path file, BackupSummary backup) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("file", file.toString());
        json.put("clusterName", backup.origin().clusterName());
        json.put("incarnation", backup.origin().incarnation());
        json.put("nodeId", backup.origin().nodeId());
        json.put("takenAt", backup.origin().takenAt().toString());
        json.put("musterVersion", backup.origin().musterVersion());
        json.put("featureLevel", backup.featureLevel());
        json.put("formatVersion", backup.formatVersion());
        json.put("groups", backup.groups());
        json.put("bytes", backup.fileBytes());
        json.put("checksum", backup.checksum());
        json.put("shards", backup.shards());
        return json;
    }

    /** The JDK's messages for the common failures are only a path. */
    static String reason(IOException failure) {
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        return failure instanceof NoSuchFileException
                ? "no such file or directory"
                : String.valueOf(failure.getMessage());
    }
}
