package io.muster.gateway.coordinator;

import io.muster.gateway.coordinator.CoordinatorClientConfig.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** One link to each node of other processes. Thread-safe. */
final class NodeLinks implements AutoCloseable {
    private final String ownNodeId;
    private final Function<NodeAddress, NodeLink> newLink;
    private final Map<NodeAddress, NodeLink> links = new ConcurrentHashMap<>();
    private boolean closed;

    /** @param ownNodeId the node of this process, which needs no link; empty if there is none */
    NodeLinks(String ownNodeId, Function<NodeAddress, NodeLink> newLink) {
        this.ownNodeId = ownNodeId;
        this.newLink = newLink;
    }

    /** Opens the links that are missing, and closes those to other addresses. Blocks for up to a second per closed link. */
    synchronized void follow(List<NodeAddress> nodes) {
        for (NodeAddress node : nodes) {
            if (!closed && !node.nodeId().equals(ownNodeId) && !links.containsKey(node)) {
                NodeLink link = newLink.apply(node);
                links.put(node, link);
                link.open();
            }
        }
        for (NodeAddress linked : List.copyOf(links.keySet())) {
            if (!nodes.contains(linked)) {
                Optional.ofNullable(links.remove(linked)).ifPresent(NodeLink::close);
            }
        }
    }

    void forEach(Consumer<NodeLink> action) {
        links.values().forEach(action);
    }

    @Override
    public synchronized void close() {
        closed = true;
        follow(List.of());
    }
}
