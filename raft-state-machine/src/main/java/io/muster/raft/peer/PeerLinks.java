package io.muster.raft.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.cluster.NodeDirectory;
import io.muster.support.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Pings the other nodes' Raft ports every second. Comparing what two nodes reach tells a cut link from a node that is down. Thread-safe. */
public final class PeerLinks implements AutoCloseable {
    private static final long PERIOD_MILLIS = 1_000;
    /** The nodes notice a start or a stop at different moments, but not this many pings apart. */
    private static final int STEADY_PINGS = 3;

    private final RaftPeers peers;
    private final Scheduler timer = new Scheduler("raft-links");
    private volatile Map<String, Link> byNodeId = Map.of();

    @GuardedBy("this")
    private Consumer<Set<String>> listener = nodeIds -> {};

    /**
     * @param pings how many in a row had this result, up to {@link #STEADY_PINGS}
     * @param reachedNodes as the peer has reported it; 0 if it has not
     */
    private record Link(boolean up, int pings, int reachedNodes) {
        static final Link UNKNOWN = new Link(false, 0, 0);

        Link next(boolean answered, int reported) {
            return new Link(answered, answered == up ? Math.min(STEADY_PINGS, pings + 1) : 1, reported);
        }
    }

    public PeerLinks(RaftPeers peers) {
        this.peers = peers;
    }

    public void start() {
        timer.every(0, PERIOD_MILLIS, this::pingAll);
    }

    /** Reports the ids of the other nodes at once, and whenever they change. */
    public synchronized void listen(Consumer<Set<String>> next) {
        listener = next;
        next.accept(peers.othersIn(peers.nodes().current()).stream()
                .map(NodeDirectory::nodeIdOf)
                .collect(Collectors.toSet()));
    }

    private void pingAll() {
        Set<String> memberIds = peers.othersIn(peers.nodes().current());
        Map<String, Integer> answers = new TreeMap<>();
        peers.askAll(memberIds, JoinClient::ping)
                .forEach((memberId, reached) -> answers.put(NodeDirectory.nodeIdOf(memberId), reached));
        Map<String, Link> next = new TreeMap<>();
        memberIds.stream()
                .map(NodeDirectory::nodeIdOf)
                .forEach(id -> next.put(id, linkTo(id).next(answers.containsKey(id), answers.getOrDefault(id, 0))));
        publish(next);
    }

    private synchronized void publish(Map<String, Link> next) {
        if (!next.keySet().equals(byNodeId.keySet()) && !timer.isShutdown()) {
            listener.accept(next.keySet());
        }
        byNodeId = next;
    }

    private Link linkTo(String nodeId) {
        return byNodeId.getOrDefault(nodeId, Link.UNKNOWN);
    }

    /** Whether the node answered the latest ping. */
    public boolean reaches(String nodeId) {
        return linkTo(nodeId).up();
    }

    /** Whether each node answers, by its id. Lacks those whose last few pings had different results. */
    public Map<String, Boolean> steady() {
        return byNodeId.entrySet().stream()
                .filter(link -> link.getValue().pings() == STEADY_PINGS)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, link -> link.getValue().up()));
    }

    /** How many nodes answered the latest pings, this one included. */
    public int reachedNodes() {
        return 1 + (int) byNodeId.values().stream().filter(Link::up).count();
    }

    /** Whether the node is known to reach fewer nodes than this one does. */
    public boolean isWorseConnected(String nodeId) {
        int theirs = linkTo(nodeId).reachedNodes();
        return theirs > 0 && theirs < reachedNodes();
    }

    /** The ids of the nodes that reach more nodes than this one does, in order. */
    public List<String> betterConnected() {
        int own = reachedNodes();
        return byNodeId.keySet().stream()
                .filter(id -> linkTo(id).reachedNodes() > own)
                .toList();
    }

    @Override
    public synchronized void close() {
        timer.close();
    }
}
