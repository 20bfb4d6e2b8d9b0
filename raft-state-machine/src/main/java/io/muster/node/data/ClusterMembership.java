package io.muster.node.data;

import io.muster.cluster.ClusterIdentity;
import io.muster.cluster.KnownNodes;
import io.muster.cluster.NodeDirectory;
import io.muster.raft.RatisNode;
import io.muster.raft.config.RaftMember;
import io.muster.raft.files.NodesFile;
import io.muster.rpc.client.AdminPeers.Peer;
import io.muster.rpc.client.PeerGreetings;
import io.muster.security.ClusterCredentials;
import io.muster.security.ClusterTls;
import io.muster.session.NodeIdentity;
import io.muster.support.RepeatFilter;
import io.muster.support.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from joining the wrong cluster. It checks the configuration against the data directory, then against the other nodes,
 * and finally against the replicated state.
 */
public final class ClusterMembership implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMembership.class);
    private static final Duration GREETING_TIMEOUT = Duration.ofSeconds(1);

    /** The first TLS handshake of a process is slow. */
    private static final Duration TLS_GREETING_TIMEOUT = Duration.ofSeconds(5);

    private static final long SAVE_INTERVAL_MILLIS = 1_000;

    private final MembershipConfig config;
    private final IdentityFile file;
    private final NodeIdentity identity;
    private final Scheduler timer = new Scheduler("identity");
    private volatile @Nullable RatisNode raft;
    private final RepeatFilter saveFailures = new RepeatFilter();

    private ClusterMembership(MembershipConfig config, IdentityFile file, boolean empty, NodeDirectory nodes) {
        this.config = config;
        this.file = file;
        this.identity = new NodeIdentity(
                config.nodeId(),
                config.cluster(),
                this::incarnation,
                empty,
                new KnownNodes(nodes, this::incarnation, this::save));
    }

    /**
     * Writes nothing, so it works on a full disk.
     *
     * @throws StartException if the data directory belongs to another node or cluster
     */
    public static ClusterMembership check(MembershipConfig config) throws StartException {
        boolean empty = IdentityFile.isEmpty(config.dataDirectory());
        NodeDirectory nodes = savedNodes(config);
        return new ClusterMembership(config, IdentityFile.read(config, nodes), empty, nodes);
    }

    /** Like {@link #check}, also for a directory that does not exist yet. */
    public static void requireFit(MembershipConfig config) throws StartException {
        var _ = IdentityFile.read(config, savedNodes(config));
    }

    private static NodeDirectory savedNodes(MembershipConfig config) throws StartException {
        try {
            return new NodesFile(config.dataDirectory()).read().orElse(RaftMember.directoryOf(config.members()));
        } catch (IOException e) {
            throw new StartException("the directory of nodes cannot be read: " + e.getMessage(), e);
        }
    }

    private void save(NodeDirectory nodes) {
        new NodesFile(config.dataDirectory()).write(nodes);
        LOG.atInfo()
                .addKeyValue("version", nodes.version())
                .addKeyValue(
                        "nodes",
                        nodes.nodes().stream()
                                .map(node -> node.memberId() + "=" + node.state())
                                .toList())
                .log("the cluster's nodes have changed");
    }

    /** Writes the identity into a data directory that has none. Call it before Raft starts. */
    public void markDirectory() throws StartException {
        file.writeIfMissing();
    }

    /** The identity that this node presents to other nodes and to gateways. */
    public NodeIdentity identity() {
        return identity;
    }

    /**
     * Asks the other nodes for their identities. A node that already belongs to a cluster continues whatever they answer, so it does
     * not wait for them.
     *
     * @param peers the rpc addresses of all nodes; this node's own is skipped
     * @throws StartException if this node has not joined a cluster yet and a peer belongs to a different one
     */
    public void greetPeers(List<Peer> peers, @Nullable ClusterCredentials credentials) throws StartException {
        List<Peer> others = peers.stream()
                .filter(peer -> !peer.nodeId().equals(config.nodeId()))
                .toList();
        Duration timeout = credentials instanceof ClusterTls ? TLS_GREETING_TIMEOUT : GREETING_TIMEOUT;
        PeerGreetings greetings = new PeerGreetings(identity, others, credentials);
        if (!incarnation().isEmpty()) {
            timer.execute(() -> ofOtherClusters(greetings.greetAll(timeout))
                    .forEach(other -> LOG.atError()
                            .addKeyValue("peerId", other.nodeId())
                            .addKeyValue("reason", other.reason())
                            .log("a node is of another cluster")));
            return;
        }
        List<PeerGreetings.Answer.Mismatch> foreign = ofOtherClusters(greetings.greetAll(timeout));
        if (!foreign.isEmpty()) {
            throw new StartException("node " + foreign.get(0).nodeId() + " is of another cluster: "
                    + foreign.get(0).reason()
                    + ". A new node of a running cluster needs 'muster nodes add' first");
        }
    }

    /** Also logs the peers that were silent. */
    private static List<PeerGreetings.Answer.Mismatch> ofOtherClusters(List<PeerGreetings.Answer> answers) {
        List<PeerGreetings.Answer.Mismatch> foreign = new ArrayList<>();
        for (PeerGreetings.Answer answer : answers) {
            if (answer instanceof PeerGreetings.Answer.Mismatch other) {
                foreign.add(other);
            } else if (answer instanceof PeerGreetings.Answer.NoAnswer silent) {
                LOG.atInfo()
                        .addKeyValue("peerId", silent.nodeId())
                        .addKeyValue(
                                "reason", silent.reason().lines().findFirst().orElse(""))
                        .log("a node does not answer the greeting");
            }
        }
        return foreign;
    }

    /**
     * Adopts the cluster identity that Raft has stored, and writes it to the data directory as soon as it is known.
     *
     * @throws StartException if a shard's stored identity differs from the configuration
     */
    public void adoptStoredIdentity(RatisNode started) throws StartException {
        for (int shard = 0; shard < config.cluster().shards(); shard++) {
            Optional<ClusterIdentity> stored = started.identity(shard);
            Optional<String> difference = stored.flatMap(each -> each.differenceTo(expected(each, started)));
            if (difference.isPresent()) {
                throw new StartException("the store of shard " + shard + " in " + config.dataDirectory()
                        + " is of another cluster: there, " + difference.get());
            }
        }
        boolean first = raft == null;
        raft = started;
        if (first) {
            timer.execute(this::saveIncarnation);
        }
    }

    /** Only shard 0 stores the cluster's incarnation, so the incarnations of other shards are not compared. */
    private ClusterIdentity expected(ClusterIdentity stored, RatisNode started) {
        boolean first = stored.incarnation().equals(started.incarnation());
        ClusterIdentity configured = config.cluster().under(identity.nodes().current());
        return first ? configured.of(file.cluster().incarnation()) : configured;
    }

    private String incarnation() {
        RatisNode started = raft;
        return started == null || started.incarnation().isEmpty()
                ? file.cluster().incarnation()
                : started.incarnation();
    }

    /** Repeats itself until the incarnation is known and written. */
    private void saveIncarnation() {
        try {
            file.saveIncarnation(incarnation());
        } catch (IOException e) {
            if (saveFailures.isNew(e.toString())) {
                LOG.warn("the identity of the data directory cannot be written", e);
            }
        }
        if (file.cluster().incarnation().isEmpty()) {
            timer.after(SAVE_INTERVAL_MILLIS, this::saveIncarnation);
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
