package io.muster.node.data;

import io.muster.cluster.ClusterIdentity;
import io.muster.cluster.NodeDirectory;
import io.muster.cluster.NodeDirectory.Node;
import io.muster.codec.LogEntryCodec;
import io.muster.codec.RestoredRecords;
import io.muster.codec.StoredRecords;
import io.muster.core.message.FeatureLevel;
import io.muster.node.RandomIds;
import io.muster.raft.apply.StoredGroups;
import io.muster.raft.config.RaftMember;
import io.muster.raft.files.NodesFile;
import io.muster.raft.files.RestoredShards;
import io.muster.raft.join.SurvivingShards;
import io.muster.storage.ShardStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Turns the data of one stopped node into a new cluster of that node alone, after the quorum is lost for good (ADR 13).
 * The groups are treated as by a restore, because this node may have missed any number of changes.
 */
public final class QuorumRecovery implements AutoCloseable {
    private static final int CONNECT_MILLIS = 1_000;

    private final MembershipConfig config;
    private final SurvivingShards shards;
    private final NodeDirectory before;
    private final NodeDirectory after;

    /**
     * What the node has of one shard. Of two nodes, the one with the higher term, and then the higher index, has more.
     *
     * @param term of its last entry
     * @param index of its last entry
     */
    public record Shard(int shard, long term, long index, int groups) {}

    private QuorumRecovery(MembershipConfig config, SurvivingShards shards) throws IOException, StartException {
        this.config = config;
        this.shards = shards;
        this.before = newestDirectory().of(oldIdentity().incarnation());
        RaftMember self = config.members().stream()
                .filter(member -> member.id().equals(config.nodeId()))
                .findFirst()
                .orElseThrow();
        this.after = before.recovered(new RandomIds().freshId(), self.id(), self.address(), self.rpcAddress());
    }

    /**
     * Reads the node's data and changes nothing. The caller holds the directory's lock.
     *
     * @throws StartException if the data does not fit the configuration
     * @throws IOException if a shard is missing or damaged, or the disk fails
     */
    public static QuorumRecovery prepare(MembershipConfig config) throws IOException, StartException {
        SurvivingShards shards = SurvivingShards.read(config.dataDirectory(), config.cluster());
        try {
            QuorumRecovery recovery = new QuorumRecovery(config, shards);
            var _ = IdentityFile.read(config, recovery.after);
            return recovery;
        } catch (IOException | StartException | RuntimeException e) {
            shards.close();
            throw e;
        }
    }

    /** Migrated data has entries, but no identity until it has had a leader. */
    private ClusterIdentity oldIdentity() throws StartException {
        ClusterIdentity stored = StoredRecords.identity(shards.store(0))
                .or(() -> StoredRecords.featureLevel(shards.store(0)) > FeatureLevel.FIRST
                        ? Optional.of(config.cluster().of(new RandomIds().freshId()))
                        : Optional.empty())
                .orElseThrow(() -> new StartException("this node has never been part of a working cluster"));
        if (stored.shards() != config.cluster().shards()) {
            throw new StartException(
                    "cluster.shards is " + config.cluster().shards() + ", but the data has " + stored.shards());
        }
        return stored;
    }

    private NodeDirectory newestDirectory() throws IOException {
        NodeDirectory saved =
                new NodesFile(config.dataDirectory()).read().orElse(RaftMember.directoryOf(config.members()));
        NodeDirectory logged = StoredRecords.nodes(shards.store(0));
        return logged.version() > saved.version() ? logged : saved;
    }

    /** The shards, in order. Scans their stores. */
    public List<Shard> shards() {
        List<Shard> all = new ArrayList<>();
        for (int shard = 0; shard < config.cluster().shards(); shard++) {
            ShardStore store = shards.store(shard);
            AtomicInteger groups = new AtomicInteger();
            new StoredGroups(() -> store).forEachId(groupId -> groups.incrementAndGet());
            all.add(new Shard(
                    shard, store.appliedIndex().term(), store.appliedIndex().index(), groups.get()));
        }
        return all;
    }

    /** The ids of the nodes that the recovered cluster no longer has. */
    public List<String> lostNodes() {
        return others().map(Node::id).distinct().toList();
    }

    /** Those of the {@link #lostNodes} whose raft port accepts connections. Blocks for up to a second per node. */
    public List<String> runningNodes() {
        return others().filter(QuorumRecovery::listens).map(Node::id).distinct().toList();
    }

    private Stream<Node> others() {
        return before.nodes().stream().filter(node -> !node.id().equals(config.nodeId()));
    }

    private static boolean listens(Node node) {
        String address = node.raftAddress();
        int colon = address.lastIndexOf(':');
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
                    CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The incarnation of the recovered cluster. */
    public String incarnation() {
        return after.incarnation();
    }

    /**
     * Replaces the node's data. After a failure or a crash the node does not start, and the recovery can be repeated.
     *
     * @return where the old data is kept
     */
    public Path run() throws IOException, StartException {
        IdentityFile identity = IdentityFile.check(config, after);
        shards.moveAway();
        try (RestoredShards target =
                new RestoredShards(config.dataDirectory(), config.cluster().clusterName())) {
            for (int shard = 0; shard < config.cluster().shards(); shard++) {
                fill(shard, target);
            }
            target.publish();
        }
        identity.renew(config, incarnation());
        return shards.finish(after);
    }

    private void fill(int shard, RestoredShards restored) throws IOException {
        ShardStore source = shards.store(shard);
        RestoredRecords records = new RestoredRecords("recovered from node " + config.nodeId(), Instant.now());
        RestoredShards.Shard target = restored.begin(shard, source.appliedIndex(), records);
        source.forEach(target::add);
        int level = Math.max(LogEntryCodec.LEVEL_OF_NODES, StoredRecords.featureLevel(source));
        StoredRecords.setFeatureLevel(target.batch(), level);
        StoredRecords.setNodes(target.batch(), after);
        target.finish(config.cluster().of(incarnation()).under(after), new RandomIds().freshId());
    }

    @Override
    public void close() throws IOException {
        shards.close();
    }
}
