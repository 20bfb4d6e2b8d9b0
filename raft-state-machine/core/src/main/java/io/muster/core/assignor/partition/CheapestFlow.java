package io.muster.core.assignor.partition;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Sends units from the nodes that have them to the nodes that need them, at the least total cost. Supply and demand must be equal.
 *
 * <p>Each round finds the cheapest paths from the remaining supply to all nodes (Bellman-Ford), and fills them. A few rounds are usually
 * enough, but their number has no small bound. So they share a budget that is linear in the input, and once it is spent, the rest is sent
 * at any cost.
 */
final class CheapestFlow {
    private static final long FREE_STEPS = 1_000_000;
    private static final long STEPS_PER_EDGE = 200;
    private static final long UNREACHED = Long.MAX_VALUE;

    private final List<Node> nodes = new ArrayList<>();
    private long budget = FREE_STEPS;
    private long steps;

    /** A unit of cost outweighs any number of edges. Counting the edges too keeps the cheapest paths free of cycles. */
    private long costFactor;

    static class Node {
        /** The units that it has to send; negative if it needs some. */
        int supply;

        private final List<Edge> edges = new ArrayList<>(3);
        private long distance;
        private boolean queued;
        private int nextEdge;
    }

    /** One direction of a connection; what it carries can be sent back along its reverse. */
    static final class Edge {
        private final Node to;
        private final long cost;
        private int room;
        private Edge reverse = this;

        private Edge(Node to, int room, long cost) {
            this.to = to;
            this.room = room;
            this.cost = cost;
        }

        int carried() {
            return reverse.room;
        }
    }

    <N extends Node> N add(N node) {
        nodes.add(node);
        return node;
    }

    /** Of equally good edges, a node fills those first that were connected first. */
    Edge connect(Node from, Node to, int room, long cost) {
        Edge edge = new Edge(to, room, cost);
        edge.reverse = new Edge(from, 0, -cost);
        edge.reverse.reverse = edge;
        from.edges.add(edge);
        to.edges.add(edge.reverse);
        budget += STEPS_PER_EDGE;
        return edge;
    }

    /** Returns whether all units have arrived. */
    boolean solve() {
        return send(nodes.size()) || send(0);
    }

    private boolean send(long factor) {
        costFactor = factor;
        steps = budget;
        List<Node> sources = new ArrayList<>(nodes);
        sources.removeIf(node -> node.supply <= 0);
        boolean sent = true;
        while (sent && !sources.isEmpty() && findDistances(sources)) {
            sent = false;
            for (Node source : sources) {
                sent |= sendFrom(source);
            }
            sources.removeIf(node -> node.supply == 0);
        }
        return sources.isEmpty();
    }

    /** Returns false if the budget is spent. */
    private boolean findDistances(List<Node> sources) {
        for (Node node : nodes) {
            node.queued = node.supply > 0;
            node.distance = node.queued ? 0 : UNREACHED;
            node.nextEdge = 0;
        }
        steps -= nodes.size();
        Deque<Node> queue = new ArrayDeque<>(sources);
        while (!queue.isEmpty() && steps > 0) {
            Node node = queue.remove();
            node.queued = false;
            steps -= node.edges.size();
            for (int place = 0; place < node.edges.size(); place++) {
                Edge edge = node.edges.get(place);
                if (edge.room > 0 && distanceAlong(node, edge) < edge.to.distance) {
                    edge.to.distance = distanceAlong(node, edge);
                    if (!edge.to.queued) {
                        edge.to.queued = true;
                        queue.add(edge.to);
                    }
                }
            }
        }
        return queue.isEmpty();
    }

    private long distanceAlong(Node from, Edge edge) {
        return from.distance + edge.cost * costFactor + 1;
    }

    /** Searches the cheapest paths depth first, and never returns to a dead end. Returns whether it sent anything. */
    private boolean sendFrom(Node source) {
        int supply = source.supply;
        Deque<Edge> path = new ArrayDeque<>(8);
        while (source.supply > 0) {
            Node node = path.isEmpty() ? source : path.getLast().to;
            if (node.supply < 0) {
                carry(source, path, node);
                path.clear();
            } else if (node.nextEdge < node.edges.size()) {
                Edge edge = node.edges.get(node.nextEdge);
                if (edge.room > 0 && distanceAlong(node, edge) == edge.to.distance) {
                    path.add(edge);
                } else {
                    node.nextEdge++;
                }
            } else if (path.isEmpty()) {
                break;
            } else {
                path.removeLast().reverse.to.nextEdge++;
            }
        }
        return source.supply < supply;
    }

    private void carry(Node source, Deque<Edge> path, Node sink) {
        int units = Math.min(source.supply, -sink.supply);
        for (Edge edge : path) {
            units = Math.min(units, edge.room);
        }
        for (Edge edge : path) {
            edge.room -= units;
            edge.reverse.room += units;
        }
        source.supply -= units;
        sink.supply += units;
        steps -= path.size();
    }
}
