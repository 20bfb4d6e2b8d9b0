package io.muster.cli.cluster;

import io.muster.backup.BackupOrigin;
import io.muster.backup.BackupSummary;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.support.ByteSizes;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;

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

    static Json json(Path file, BackupSummary backup) {
        return new Json()
                .put("file", file.toString())
                .put("clusterName", backup.origin().clusterName())
                .put("incarnation", backup.origin().incarnation())
                .put("nodeId", backup.origin().nodeId())
                .put("takenAt", backup.origin().takenAt().toString())
                .put("musterVersion", backup.origin().musterVersion())
                .put("featureLevel", backup.featureLevel())
                .put("formatVersion", backup.formatVersion())
                .put("groups", backup.groups())
                .put("bytes", backup.fileBytes())
                .put("checksum", backup.checksum())
                .put("shards", backup.shards());
    }

    /** The JDK's messages for the common failures are only a path. */
    static String reason(IOException failure) {
        return switch (failure) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "no such file or directory";
            default -> String.valueOf(failure.getMessage());
        };
    }
}
