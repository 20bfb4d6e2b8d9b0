package io.muster.gateway.coordinator;

import io.muster.cluster.KnownNodes;
import io.muster.cluster.NodeDirectory;
import io.muster.gateway.coordinator.CoordinatorClientConfig.NodeAddress;
import io.muster.rpc.transport.RpcLoop;
import io.muster.session.LocalCoordinator;
import io.muster.support.Scheduler;
import io.muster.support.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A session with the node of this process, and one link to each other node. Thread-safe. */
final class NodeLinks implements NodeTransport {
    private static final long RECONNECT_MILLIS = 250;

    private final CoordinatorClientConfig config;
    private final Optional<LocalCoordinator> own;
    private final KnownCluster cluster;
    private final KnownNodes nodes;
    private final RpcLoop loop = new RpcLoop("coordinator-io");
    private final Scheduler timer = new Scheduler("coordinator-timer");
    private final Map<NodeAddress, NodeLink> links = new ConcurrentHashMap<>();
    private volatile Optional<LocalSession> local = Optional.empty();

    /** @param own the node of this process, which needs no link */
    NodeLinks(CoordinatorClientConfig config, Optional<LocalCoordinator> own) {
        this.config = config;
        this.own = own;
        this.cluster = new KnownCluster(
                config.cluster(),
                () -> own.map(node -> node.node().cluster().incarnation()).orElse(""));
        this.nodes = new KnownNodes(NodeDirectory.NONE, cluster::incarnation, unsaved -> {});
    }

    @Override
    public Timers timers() {
        return timer;
    }

    @Override
    public void connect(NodeSession.Events events) {
        local = own.map(node -> new LocalSession(node, events));
        local.ifPresent(LocalSession::open);
        follow(config.nodes(), events);
        nodes.follow(directory -> {
            if (directory.isStored()) {
                timer.after(0, () -> follow(NodeAddress.of(directory), events));
            }
        });
        own.ifPresent(node -> node.node().nodes().follow(nodes::offer));
        timer.every(RECONNECT_MILLIS, () -> links.values().forEach(NodeLink::resetBackoff));
    }

    /** Opens the links that are missing, and closes those to other addresses. Blocks for up to a second per closed link. */
    private synchronized void follow(List<NodeAddress> wanted, NodeSession.Events events) {
        String ownNodeId = own.map(node -> node.node().nodeId()).orElse("");
        for (NodeAddress node : wanted) {
            if (!timer.isShutdown() && !node.nodeId().equals(ownNodeId) && !links.containsKey(node)) {
                NodeLink link = new NodeLink(node, config, cluster, events, timer, loop);
                links.put(node, link);
                link.open();
            }
        }
        closeAllBut(wanted);
    }

    private synchronized void closeAllBut(List<NodeAddress> wanted) {
        for (NodeAddress linked : List.copyOf(links.keySet())) {
            if (!wanted.contains(linked)) {
                Optional.ofNullable(links.remove(linked)).ifPresent(NodeLink::close);
            }
        }
    }

    @Override
    public List<NodeSession> sessions() {
        List<NodeSession> sessions = new ArrayList<>();
        local.ifPresent(sessions::add);
        links.values().forEach(link -> link.session().ifPresent(sessions::add));
        return sessions;
    }

    @Override
    public KnownNodes nodes() {
        return nodes;
    }

    @Override
    public void close() {
        timer.close();
        local.ifPresent(LocalSession::close);
        closeAllBut(List.of());
        loop.close();
    }
}
