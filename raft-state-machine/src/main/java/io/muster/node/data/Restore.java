package io.muster.node.data;

import io.muster.backup.BackupException;
import io.muster.backup.BackupReader;
import io.muster.backup.BackupSummary;
import io.muster.cluster.ClusterIdentity;
import io.muster.cluster.ShardRouter;
import io.muster.codec.RestoredRecords;
import io.muster.codec.value.UnknownRecordException;
import io.muster.node.RandomIds;
import io.muster.raft.files.NodesFile;
import io.muster.raft.files.RestoredShards;
import io.muster.storage.AppliedIndex;
import io.muster.storage.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Restores a backup into the empty data directory of one node. The other nodes of the new cluster copy the state from it. */
public final class Restore {

    private final BackupSummary backup;
    private final ClusterIdentity identity;
    private final RestoredShards shards;
    private final Instant now = Instant.now();
    private final ShardRouter router;

    /** What was restored, and the incarnation of the new cluster. */
    public record Outcome(BackupSummary backup, String incarnation) {}

    private Restore(BackupSummary backup, ClusterIdentity identity, RestoredShards shards) {
        this.backup = backup;
        this.identity = identity;
        this.shards = shards;
        this.router = new ShardRouter(identity.shards());
    }

    /**
     * Restores all shards or none. The caller holds the directory's lock.
     *
     * @param node the node as its configuration describes it
     * @param changesShards whether its number of shards may differ from the backup's
     * @throws BackupException if the file is not sound, does not fit the configuration, or the directory is not empty
     * @throws IOException if the disk fails
     * @throws StartException if the directory cannot be read, or its identity cannot be written
     */
    public static Outcome run(Path file, MembershipConfig node, boolean changesShards)
            throws IOException, StartException {
        BackupSummary backup = BackupReader.check(file);
        requireFit(backup, node, changesShards);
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

    /** The name is part of the claims. */
    private static void requireFit(BackupSummary backup, MembershipConfig node, boolean changesShards)
            throws IOException, StartException {
        String name = backup.origin().clusterName();
        boolean hasName = name.equals(node.cluster().clusterName());
        if (!hasName || (backup.shards().size() != node.cluster().shards() && !changesShards)) {
            throw new BackupException(
                    "the backup needs cluster.name %s and cluster.shards %s, but the configuration has %s and %s%s"
                            .formatted(
                                    name,
                                    backup.shards().size(),
                                    node.cluster().clusterName(),
                                    node.cluster().shards(),
                                    hasName ? "; add --change-shards if you mean that" : ""));
        }
        if (!IdentityFile.isEmpty(node.dataDirectory())
                || new NodesFile(node.dataDirectory()).read().isPresent()) {
            throw new BackupException(
                    node.dataDirectory() + " holds a node's data: move it away, and restore into an empty directory");
        }
    }

    private void fill(Path file) throws IOException {
        List<RestoredShards.Shard> targets =
                IntStream.range(0, router.shards()).mapToObj(this::begin).toList();
        BackupSummary again = BackupReader.read(
                file,
                (old, key, value) -> RestoredRecords.groupOf(key)
                        .map(groupId -> IntStream.of(router.shardOf(groupId)))
                        .orElseGet(() -> IntStream.range(0, router.shards()).filter(shard -> inherits(shard, old)))
                        .forEach(shard -> targets.get(shard).add(key, value)));
        if (!again.equals(backup)) {
            throw new BackupException(file + " has changed while it was read");
        }
        for (RestoredShards.Shard target : targets) {
            target.finish(identity, new RandomIds().freshId());
        }
    }

    private RestoredShards.Shard begin(int shard) {
        AppliedIndex latest = IntStream.range(0, backup.shards().size())
                .filter(old -> inherits(shard, old))
                .mapToObj(backup.shards()::get)
                .max(Comparator.comparingLong(AppliedIndex::term))
                .orElseThrow();
        return shards.begin(shard, latest, new RestoredRecords(backup.origin().takenAt(), now));
    }

    /** Whether a group of the old shard can belong to the new one. That includes groups that are younger than the backup, and have claims. */
    private boolean inherits(int shard, int old) {
        return router.mayShareGroups(shard, new ShardRouter(backup.shards().size()), old);
    }
}
