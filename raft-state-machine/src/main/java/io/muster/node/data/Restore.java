package io.muster.node.data;

import io.muster.backup.BackupException;
import io.muster.backup.BackupReader;
import io.muster.backup.BackupSummary;
import io.muster.cluster.ClusterIdentity;
import io.muster.codec.RestoredRecords;
import io.muster.codec.value.UnknownRecordException;
import io.muster.node.RandomIds;
import io.muster.raft.files.NodesFile;
import io.muster.raft.files.RestoredShards;
import io.muster.storage.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Restores a backup into the empty data directory of one node. The other nodes of the new cluster copy the state from it. */
public final class Restore {

    private final BackupSummary backup;
    private final ClusterIdentity identity;
    private final RestoredShards shards;
    private final Instant now = Instant.now();

    /** The index of the shard that is being filled. */
    private int shard = -1;

    private RestoredShards.@Nullable Shard writer;

    /** What was restored, and the incarnation of the new cluster. */
    public record Outcome(BackupSummary backup, String incarnation) {}

    private Restore(BackupSummary backup, ClusterIdentity identity, RestoredShards shards) {
        this.backup = backup;
        this.identity = identity;
        this.shards = shards;
    }

    /**
     * Restores all shards or none. The caller holds the directory's lock.
     *
     * @param node the node as its configuration describes it
     * @throws BackupException if the file is not sound, does not fit the configuration, or the directory is not empty
     * @throws IOException if the disk fails
     * @throws StartException if the directory cannot be read, or its identity cannot be written
     */
    public static Outcome run(Path file, MembershipConfig node) throws IOException, StartException {
        BackupSummary backup = BackupReader.check(file);
        requireFit(backup, node);
        ClusterIdentity identity = node.cluster().of(new RandomIds().freshId());
        try (RestoredShards shards = new RestoredShards(node.dataDirectory(), identity.clusterName())) {
            new Restore(backup, identity, shards).fill(file);
            shards.publish();
        } catch (StoreException | UnknownRecordException e) {
            throw new BackupException(file + " was not restored: " + e.getMessage());
        }
        // Without this file the node would still learn the incarnation from its store, but only after it has greeted
        // the others.
        IdentityFile.check(node).saveIncarnation(identity.incarnation());
        return new Outcome(backup, identity.incarnation());
    }

    /** The name is part of the claims, and the number of shards decides where a group is looked for. */
    private static void requireFit(BackupSummary backup, MembershipConfig node) throws IOException, StartException {
        String name = backup.origin().clusterName();
        if (!name.equals(node.cluster().clusterName())
                || backup.shards().size() != node.cluster().shards()) {
            throw new BackupException(
                    "the backup needs cluster.name %s and cluster.shards %s, but the configuration has %s and %s"
                            .formatted(
                                    name,
                                    backup.shards().size(),
                                    node.cluster().clusterName(),
                                    node.cluster().shards()));
        }
        if (!IdentityFile.isEmpty(node.dataDirectory())
                || new NodesFile(node.dataDirectory()).read().isPresent()) {
            throw new BackupException(
                    node.dataDirectory() + " holds a node's data: move it away, and restore into an empty directory");
        }
    }

    private void fill(Path file) throws IOException {
        BackupSummary again =
                BackupReader.read(file, (next, key, value) -> advanceTo(next).add(key, value));
        if (!again.equals(backup)) {
            throw new BackupException(file + " has changed while it was read");
        }
        advanceTo(backup.shards().size() - 1).finish(identity, new RandomIds().freshId());
    }

    /** Finishes the shards before this one, including those without an entry. */
    private RestoredShards.Shard advanceTo(int next) throws IOException {
        while (writer == null || shard < next) {
            if (writer != null) {
                writer.finish(identity, new RandomIds().freshId());
            }
            shard++;
            RestoredRecords records = new RestoredRecords(backup.origin().takenAt(), now);
            writer = shards.begin(shard, backup.shards().get(shard), records);
        }
        return writer;
    }
}
