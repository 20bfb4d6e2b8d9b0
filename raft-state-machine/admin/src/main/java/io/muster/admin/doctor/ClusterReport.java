package io.muster.admin.doctor;

import io.muster.rpc.proto.AdminWire.ClusterStatusResponse;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.rpc.proto.AdminWire.ShardState;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What the nodes have reported.
 *
 * @param facts by node id; lacks the nodes that are down
 */
public record ClusterReport(ClusterStatusResponse status, Map<String, Sample> facts) {
    /**
     * A node's facts, and when they were read.
     *
     * @param sentAtMillis since 1970, by the clock of the node that asked
     * @param roundTripMillis until the answer arrived
     */
    public record Sample(NodeFactsResponse facts, long sentAtMillis, long roundTripMillis) {}

    private static final long RECENT_START_MILLIS = Duration.ofMinutes(10).toMillis();

    public ClusterReport {
        facts = Collections.unmodifiableMap(new TreeMap<>(facts));
    }

    List<NodeState> reachable() {
        return status.getNodesList().stream().filter(NodeState::getReachable).toList();
    }

    /** The most gateways that are connected to one node. */
    int gateways() {
        return reachable().stream().mapToInt(NodeState::getGateways).max().orElse(0);
    }

    /** Scripts wait for exit code 0 after each restart. Neither an unhealthy application nor the next node's old certificate may hold them up. */
    boolean hasRecentStart() {
        return facts.values().stream()
                .map(Sample::facts)
                .anyMatch(node -> node.getUptimeMillis() < RECENT_START_MILLIS);
    }

    /** For people: the nodes that have sent facts. */
    String checkedNodes() {
        return facts.size() == status.getNodesCount()
                ? "all nodes"
                : String.join(", ", facts.keySet()) + "; the others were not checked";
    }

    /** Whether the first node has reported that it does not reach the second one's Raft port. */
    boolean misses(String fromId, String toId) {
        Sample from = facts.get(fromId);
        return from != null && !from.facts().getRaftLinksOrDefault(toId, true);
    }

    /** The nodes that do not reach this one, although it has been running for some seconds: it pings others, or answers their pings. */
    List<String> cutFrom(String nodeId) {
        boolean runs = facts.entrySet().stream()
                .anyMatch(node -> node.getKey().equals(nodeId)
                        ? node.getValue().facts().getRaftLinksCount() > 0
                        : node.getValue().facts().getRaftLinksOrDefault(nodeId, false));
        return facts.keySet().stream().filter(id -> runs && misses(id, nodeId)).toList();
    }

    /** Whether nothing is known of the shards, because no node answered and some may only be slow. */
    boolean isInconclusive() {
        return reachable().isEmpty() && status.getNodesList().stream().anyMatch(NodeState::getTimedOut);
    }

    /** Whether the shard is known to have no leader. It has one if a node follows a leader that is only too slow to answer, or behind a cut link. */
    boolean lacksLeader(int shard) {
        List<String> slow = status.getNodesList().stream()
                .filter(node -> node.getSlow() || !cutFrom(node.getNodeId()).isEmpty())
                .map(NodeState::getNodeId)
                .toList();
        return !isInconclusive()
                && reachable().stream()
                        .flatMap(node -> node.getShardsList().stream())
                        .filter(replica -> replica.getShard() == shard)
                        .noneMatch(
                                replica -> replica.getRole().equals("LEADER") || slow.contains(replica.getLeaderId()));
    }

    /** The shard on each node that answered, by node id. */
    Map<String, ShardState> replicasOf(int shard) {
        Map<String, ShardState> replicas = new TreeMap<>();
        reachable()
                .forEach(node -> node.getShardsList().stream()
                        .filter(each -> each.getShard() == shard)
                        .forEach(each -> replicas.put(node.getNodeId(), each)));
        return replicas;
    }

    /** Each shard that has a leader, as that leader sees it. */
    List<ShardState> leaders() {
        return IntStream.range(0, status.getShards())
                .mapToObj(this::leaderOf)
                .flatMap(Optional::stream)
                .toList();
    }

    /** A deposed leader may not know it yet, so the highest term counts. */
    Optional<ShardState> leaderOf(int shard) {
        return replicasOf(shard).values().stream()
                .filter(replica -> replica.getRole().equals("LEADER"))
                .max(Comparator.comparingLong(ShardState::getTerm));
    }
}
