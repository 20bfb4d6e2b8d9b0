package io.muster.admin.nodes;

import io.muster.capacity.DiskReading;
import io.muster.capacity.DiskState;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.Wire;
import io.muster.runtime.query.ShardHealth;
import io.muster.session.BootstrapServers;
import io.muster.session.GatewayPresence;
import io.muster.support.ByteSizes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Translates what a node knows of its disk, its shards and its gateways for the admin API. */
public final class NodeStatusCodec {
    private static final int MAX_NAMED_GROUPS = 5;

    private NodeStatusCodec() {}

    /** Free space is rounded down to megabytes, so that a watch of the cluster is not woken by every write. */
    public static AdminWire.DiskStatus encode(DiskReading disk) {
        return AdminWire.DiskStatus.newBuilder()
                .setState(encode(disk.state()))
                .setFreeBytes(disk.freeBytes() / ByteSizes.MEGABYTE * ByteSizes.MEGABYTE)
                .setTotalBytes(disk.totalBytes())
                .setWarnBelowBytes(disk.limits().warnBelowBytes())
                .setRefuseBelowBytes(disk.limits().refuseBelowBytes())
                .setStopBelowBytes(disk.limits().stopBelowBytes())
                .setLogLimitBytes(disk.limits().logBytes())
                .build();
    }

    private static AdminWire.DiskStatus.State encode(DiskState state) {
        return switch (state) {
            case OK -> AdminWire.DiskStatus.State.STATE_OK;
            case LOW -> AdminWire.DiskStatus.State.STATE_LOW;
            case REFUSING_NEW_GROUPS -> AdminWire.DiskStatus.State.STATE_REFUSING_NEW_GROUPS;
            case STOPPING -> AdminWire.DiskStatus.State.STATE_STOPPING;
        };
    }

    /** Keeps the limits that only a later release knows. */
    public static AdminWire.GatewayLimits encode(Wire.Limits limits) {
        AdminWire.GatewayLimits.Builder message = AdminWire.GatewayLimits.newBuilder();
        limits.getUsesList()
                .forEach(use -> message.addUsesBuilder()
                        .setLimit(use.getLimit())
                        .setUsed(use.getUsed())
                        .setMax(use.getMax())
                        .setRefusals(use.getRefusals())
                        .setFirstMinutesAgo(use.getFirstMinutesAgo())
                        .setLastMinutesAgo(use.getLastMinutesAgo())
                        .setLastRefusal(use.getLastRefusal()));
        return message.build();
    }

    /** A shard's state in which only the fields about its health are set. */
    public static AdminWire.ShardState.Builder encode(ShardHealth health) {
        AdminWire.ShardState.Builder state = AdminWire.ShardState.newBuilder();
        health.stuckThread().ifPresent(stuck -> state.getStuckThreadBuilder().setGroupId(stuck.groupId()));
        health.failingGroups().stream()
                .limit(MAX_NAMED_GROUPS)
                .forEach(group -> state.getFailingGroupsBuilder()
                        .setCount(health.failingGroups().size())
                        .addGroupsBuilder()
                        .setGroupId(group.groupId())
                        .setFailures(group.failures())
                        .setException(group.exception()));
        health.overdueTopics()
                .ifPresent(topics -> state.getOverdueTopicsBuilder()
                        .setCount(topics.count())
                        .setTopic(topics.topic())
                        .setGroupId(topics.groupId()));
        return state.setStateBytes(health.stateBytes()).setStateBudgetBytes(health.budgetBytes());
    }

    /** The listeners of the gateways that have open ports, ordered by address. */
    static List<AdminWire.GatewayListeners> encode(List<GatewayPresence> gateways) {
        return distinct(gateways.stream()
                .filter(gateway -> !gateway.brokerIds().isEmpty())
                .map(NodeStatusCodec::encode)
                .toList());
    }

    /** Begins a status with the gateways that any of the nodes knows. */
    static AdminWire.ClusterStatusResponse.Builder merge(List<AdminWire.NodeState> nodes) {
        List<AdminWire.GatewayListeners> gateways = distinct(nodes.stream()
                .flatMap(node -> node.getGatewayListenersList().stream())
                .toList());
        return AdminWire.ClusterStatusResponse.newBuilder()
                .addAllGatewayListeners(gateways)
                .setBootstrapServers(BootstrapServers.join(gateways.stream()
                        .flatMap(gateway -> gateway.getBootstrapServersList().stream())
                        .toList()));
    }

    private static AdminWire.GatewayListeners encode(GatewayPresence gateway) {
        AdminWire.GatewayListeners.Builder message = AdminWire.GatewayListeners.newBuilder()
                .setHost(gateway.host())
                .setBasePort(gateway.basePort())
                .setBootstrapPort(gateway.details().bootstrapPort())
                .addAllBootstrapServers(BootstrapServers.of(gateway))
                .setRack(gateway.details().rack())
                .addAllRackBrokerIds(new TreeSet<>(gateway.details().rackBrokerIds()));
        gateway.brokerPorts().forEach(message::putBrokerPorts);
        return message.build();
    }

    private static List<AdminWire.GatewayListeners> distinct(List<AdminWire.GatewayListeners> gateways) {
        Map<String, AdminWire.GatewayListeners> byAddress = new TreeMap<>();
        gateways.forEach(gateway -> byAddress.putIfAbsent(gateway.getHost() + ":" + gateway.getBasePort(), gateway));
        return List.copyOf(byAddress.values());
    }
}
