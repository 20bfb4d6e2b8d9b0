package io.muster.cli.cluster;

import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.support.ByteSizes;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The disks' part of {@code cluster status}. */
final class DiskText {
    private DiskText() {}

    /** A table after an empty line, with one row for each node that reports its disk; empty if none does. */
    static String table(AdminWire.ClusterStatusResponse status) {
        List<NodeState> nodes =
                status.getNodesList().stream().filter(NodeState::hasDisk).toList();
        Table table = new Table("NODE", "DISK", "FREE", "SIZE", "LOGS", "SNAPSHOTS", "STORES");
        nodes.forEach(node -> table.row(
                node.getNodeId(),
                stateName(node.getDisk()),
                ByteSizes.text(node.getDisk().getFreeBytes()),
                ByteSizes.text(node.getDisk().getTotalBytes()),
                sum(node, AdminWire.ShardState::getLogBytes),
                sum(node, AdminWire.ShardState::getSnapshotBytes),
                sum(node, AdminWire.ShardState::getStoreBytes)));
        return nodes.isEmpty() ? "" : System.lineSeparator().repeat(2) + table;
    }

    /** What makes the cluster unhealthy. A disk that is only low does not. */
    static List<String> problems(List<NodeState> nodes) {
        return nodes.stream().flatMap(node -> problem(node).stream()).toList();
    }

    private static Optional<String> problem(NodeState node) {
        String free = "node " + node.getNodeId() + " has "
                + ByteSizes.text(node.getDisk().getFreeBytes()) + " of disk left";
        return switch (node.getDisk().getState()) {
            case STATE_REFUSING_NEW_GROUPS -> Optional.of(free + " and refuses new groups");
            case STATE_STOPPING -> Optional.of(free + ", and its coordinator is stopped");
            case STATE_OK, STATE_LOW, STATE_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
        };
    }

    static Json json(AdminWire.DiskStatus disk) {
        return new Json()
                .put("freeBytes", disk.getFreeBytes())
                .put("logLimitBytes", disk.getLogLimitBytes())
                .put("refuseBelowBytes", disk.getRefuseBelowBytes())
                .put("state", stateName(disk))
                .put("stopBelowBytes", disk.getStopBelowBytes())
                .put("totalBytes", disk.getTotalBytes())
                .put("warnBelowBytes", disk.getWarnBelowBytes());
    }

    private static String stateName(AdminWire.DiskStatus disk) {
        return disk.getState().name().replace("STATE_", "");
    }

    private static String sum(NodeState node, ToLongFunction<AdminWire.ShardState> bytes) {
        return ByteSizes.text(node.getShardsList().stream().mapToLong(bytes).sum());
    }
}
