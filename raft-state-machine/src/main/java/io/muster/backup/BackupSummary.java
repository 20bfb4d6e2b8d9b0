package io.muster.backup;

import io.muster.storage.AppliedIndex;
import java.util.List;

/**
 * What a complete and undamaged backup holds.
 *
 * @param featureLevel the highest level of any shard
 * @param shards for each shard, the last log entry that the backup includes
 * @param groups the number of groups in all shards
 * @param checksum the SHA-256 at the end of the file, hexadecimal
 */
public record BackupSummary(
        BackupOrigin origin,
        int formatVersion,
        int featureLevel,
        List<AppliedIndex> shards,
        long groups,
        long fileBytes,
        String checksum) {
    public BackupSummary {
        shards = List.copyOf(shards);
    }
}
