package io.muster.cli.cluster;

import io.muster.cli.client.EnumNames;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.support.ByteSizes;
import java.util.List;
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
                EnumNames.constant(node.getDisk().getState()),
                ByteSizes.text(node.getDisk().getFreeBytes()),
                ByteSizes.text(node.getDisk().getTotalBytes()),
                sum(node, AdminWire.ShardState::getLogBytes),
                sum(node, AdminWire.ShardState::getSnapshotBytes),
                sum(node, AdminWire.ShardState::getStoreBytes)));
        return nodes.isEmpty() ? "" : System.lineSeparator().repeat(2) + table;
    }

    static Json json(AdminWire.DiskStatus disk) {
        return new Json()
                .put("freeBytes", disk.getFreeBytes())
                .put("logLimitBytes", disk.getLogLimitBytes())
                .put("refuseBelowBytes", disk.getRefuseBelowBytes())
                .put("state", EnumNames.constant(disk.getState()))
                .put("stopBelowBytes", disk.getStopBelowBytes())
                .put("totalBytes", disk.getTotalBytes())
                .put("warnBelowBytes", disk.getWarnBelowBytes());
    }

    private static String sum(NodeState node, ToLongFunction<AdminWire.ShardState> bytes) {
        return ByteSizes.text(node.getShardsList().stream().mapToLong(bytes).sum());
    }
}
