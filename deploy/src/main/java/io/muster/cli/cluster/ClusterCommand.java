package io.muster.cli.cluster;

import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.cli.client.WatchOption;
import io.muster.core.limit.ClientText;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.ClusterStatusResponse;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.rpc.proto.AdminWire.ShardState;
import io.muster.session.GatewayWarning;
import io.muster.wire.WarningCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster cluster}. */
@Command(name = "cluster", description = "Shows and steers the nodes.")
public final class ClusterCommand {
    private static final int DIGEST_LETTERS = 12;

    @Command(
            name = "status",
            footer = {
                "%nExamples:",
                "  muster cluster status --admin muster1:7070,muster2:7070",
                "  muster cluster status --watch"
            },
            exitCodeList = {
                "0:Healthy, perhaps with warnings.",
                "1:No node could be asked.",
                "2:Wrong usage.",
                "3:Unhealthy."
            },
            description =
                    "Every node and shard: roles, terms, log indices, versions, disks, claims, and what muster doctor finds."
                            + " Exits with 3 if a problem affects clients, or a node does not answer.")
    int status(
            @Mixin AdminOptions options,
            @Option(
                            names = "--digest",
                            description =
                                    "Also a digest of each store, equal on nodes with equal content. Reads the stores"
                                            + " from end to end: give large ones time with --timeout.")
                    boolean digest,
            @Mixin WatchOption watch) {
        if (watch.isOn() && digest) {
            throw options.usageError("--watch cannot be combined with --digest");
        }
        if (watch.isOn()) {
            return options.watch(ClusterCommand::updates, (_, update) -> show(update.getStatus()));
        }
        AdminWire.ClusterStatusRequest request = AdminWire.ClusterStatusRequest.newBuilder()
                .setDigests(digest)
                .setDiagnose(true)
                .build();
        return options.read(stub -> show(stub.clusterStatus(request)));
    }

    @Command(
            name = "transfer",
            footer = {"%nExample:", "  muster cluster transfer --shard 0 --to node2 --admin muster1:7070"},
            description = "Moves the leadership of a shard to another node.")
    int transfer(
            @Mixin AdminOptions options,
            @Option(names = "--shard", defaultValue = "0", description = "Default 0.") int shard,
            @Option(names = "--to", defaultValue = "", description = "Node id. Default: the best follower.")
                    String nodeId) {
        return options.change(stub -> {
            AdminWire.TransferLeadershipResponse moved =
                    stub.transferLeadership(AdminWire.TransferLeadershipRequest.newBuilder()
                            .setShard(shard)
                            .setToNodeId(nodeId)
                            .build());
            String leader = moved.getLeaderId().isEmpty() ? nodeId : moved.getLeaderId();
            return new Output(
                    "Shard " + shard + " is led by " + (leader.isEmpty() ? "another node" : leader) + ".",
                    Map.of("shard", shard, "leader", leader));
        });
    }

    @Command(
            name = "raise-level",
            footer = {"%nExample:", "  muster cluster raise-level --admin muster1:7070"},
            description = "After every node was upgraded: lets the cluster write what only the new version reads."
                    + " There is no way back to an older version.")
    int raiseLevel(
            @Mixin AdminOptions options,
            @Option(names = "--level", defaultValue = "0", description = "Default: that of the newest node.")
                    int level) {
        return options.change(stub -> {
            int raised = stub.raiseFeatureLevel(AdminWire.RaiseFeatureLevelRequest.newBuilder()
                            .setLevel(level == 0 ? newestLevel(stub) : level)
                            .build())
                    .getLevel();
            return new Output("The cluster is at feature level " + raised + ".", Map.of("level", raised));
        });
    }

    /** The service's own default is the level of the oldest node, with which a raise during an upgrade would succeed and do nothing. */
    private static int newestLevel(AdminServiceBlockingStub stub) {
        return stub.clusterStatus(AdminWire.ClusterStatusRequest.getDefaultInstance()).getNodesList().stream()
                .mapToInt(NodeState::getSupportedFeatureLevel)
                .max()
                .orElse(0);
    }

    @Command(
            name = "snapshot",
            footer = {"%nExample:", "  muster cluster snapshot --admin muster1:7070"},
            description = "Takes a snapshot of the shards on the node that is asked.")
    int snapshot(
            @Mixin AdminOptions options,
            @Option(names = "--shard", defaultValue = "-1", description = "Default: all.") int shard) {
        AdminWire.TakeSnapshotRequest.Builder request = AdminWire.TakeSnapshotRequest.newBuilder();
        if (shard >= 0) {
            request.setShard(shard);
        }
        return options.change(stub -> {
            Table table = new Table("SHARD", "SNAPSHOT INDEX");
            List<Map<String, Object>> json = new ArrayList<>();
            stub.takeSnapshot(request.build()).getSnapshotsList().forEach(taken -> {
                table.row(taken.getShard(), taken.getIndex());
                json.add(Map.of("shard", taken.getShard(), "index", taken.getIndex()));
            });
            return new Output(table.toString(), json);
        });
    }

    public static Iterator<AdminWire.WatchClusterResponse> updates(AdminServiceBlockingStub stub) {
        return stub.watchCluster(AdminWire.WatchClusterRequest.getDefaultInstance());
    }

    static Output show(ClusterStatusResponse status) {
        Table table = new Table(
                "NODE",
                "ADDRESS",
                "SHARD",
                "ROLE",
                "LEADER",
                "TERM",
                "APPLIED",
                "COMMITTED",
                "SNAPSHOT",
                hasDigests(status) ? "DIGEST" : "");
        for (NodeState node : status.getNodesList()) {
            if (!node.getReachable()) {
                String state = node.getSlow() ? "slow" : "unreachable";
                table.row(node.getNodeId(), node.getRpcAddress(), "-", state, "-", "-", "-", "-", "-", "");
            }
            for (ShardState shard : node.getShardsList()) {
                table.row(
                        node.getNodeId(),
                        node.getRpcAddress(),
                        shard.getShard(),
                        shard.getRole(),
                        Table.orDash(shard.getLeaderId()),
                        shard.getTerm(),
                        shard.getAppliedIndex(),
                        shard.getCommitIndex(),
                        shard.getSnapshotIndex() < 0 ? "-" : shard.getSnapshotIndex(),
                        ClientText.truncate(shard.getStoreDigest(), DIGEST_LETTERS));
            }
        }
        ClusterHealth health = new ClusterHealth(status);
        int withoutUpstream = gatewaysWithoutUpstream(status);
        int gateways =
                status.getNodesList().stream().mapToInt(NodeState::getGateways).reduce(withoutUpstream, Math::max);
        String upstream = gateways == 0
                ? "unknown"
                : "reached by " + (gateways - withoutUpstream) + " of " + gateways + " gateway(s)";
        String text = "Cluster " + status.getClusterName() + ", " + status.getShards() + " shard(s)"
                + System.lineSeparator() + table + DiskText.table(status) + System.lineSeparator()
                + GatewayText.text(status) + claims(status)
                + gatewayWarnings(status) + versions(status) + System.lineSeparator() + "Upstream: " + upstream
                + health.text();
        Json json = new Json()
                .put("clusterName", status.getClusterName())
                .put("shards", status.getShards())
                .putEach("nodes", status.getNodesList(), ClusterCommand::json)
                .put("bootstrapServers", status.getBootstrapServers())
                .putEach("gatewayListeners", status.getGatewayListenersList(), GatewayText::json)
                .put("gateways", gateways)
                .put("gatewaysWithoutUpstream", withoutUpstream)
                .put("healthy", health.problems().isEmpty())
                .put("problems", health.problems())
                .put("warnings", health.warnings())
                .put("findings", health.findings());
        return new Output(text, json, health.exitCode());
    }

    private static int gatewaysWithoutUpstream(ClusterStatusResponse status) {
        return (int) WarningCodec.in(status.getNodesList()).stream()
                .filter(each -> each.warning().kind() == GatewayWarning.Kind.UPSTREAM_UNREACHABLE)
                .map(GatewayWarning.Reported::gatewayId)
                .distinct()
                .count();
    }

    /** A table of its own behind the others, so that scripts find their columns and tables where they were. */
    private static String versions(ClusterStatusResponse status) {
        Table table = new Table("NODE", "VERSION", "COMMIT");
        for (NodeState node : status.getNodesList()) {
            table.row(node.getNodeId(), Table.orDash(node.getVersion()), Table.orDash(node.getCommit()));
        }
        return System.lineSeparator().repeat(2) + table + System.lineSeparator();
    }

    private static String gatewayWarnings(ClusterStatusResponse status) {
        return WarningCodec.in(status.getNodesList()).stream()
                .filter(each -> each.warning().isTrouble())
                .map(each -> System.lineSeparator() + "Gateway " + each.line())
                .collect(Collectors.joining());
    }

    /** One line per shard that has a leader. */
    private static String claims(ClusterStatusResponse status) {
        return status.getNodesList().stream()
                .flatMap(node -> node.getShardsList().stream())
                .filter(ShardState::hasClaims)
                .sorted(Comparator.comparingInt(ShardState::getShard))
                .map(shard -> "%nClaims of shard %s: %s held, %s waiting, %s in trouble"
                        .formatted(
                                shard.getShard(),
                                shard.getClaims().getHeld(),
                                shard.getClaims().getWaiting(),
                                shard.getClaims().getInTrouble()))
                .collect(Collectors.joining());
    }

    private static boolean hasDigests(ClusterStatusResponse status) {
        return status.getNodesList().stream()
                .flatMap(node -> node.getShardsList().stream())
                .anyMatch(shard -> !shard.getStoreDigest().isEmpty());
    }

    private static Json json(NodeState node) {
        return new Json()
                .put("nodeId", node.getNodeId())
                .put("address", node.getRpcAddress())
                .put("reachable", node.getReachable())
                .put("trouble", node.getTrouble())
                .put("timedOut", node.getTimedOut())
                .put("slow", node.getSlow())
                .put("gateways", node.getGateways())
                .put("gatewayTroubles", node.getGatewayTroublesList())
                .put("version", node.getVersion())
                .put("commit", node.getCommit())
                .put("supportedFeatureLevel", node.getSupportedFeatureLevel())
                .putIf(node.hasDisk(), "disk", DiskText.json(node.getDisk()))
                .putEach("shards", node.getShardsList(), ClusterCommand::json);
    }

    private static Json json(ShardState shard) {
        return new Json()
                .put("shard", shard.getShard())
                .put("role", shard.getRole())
                .put("leader", shard.getLeaderId())
                .put("term", shard.getTerm())
                .put("appliedIndex", shard.getAppliedIndex())
                .put("commitIndex", shard.getCommitIndex())
                .put("snapshotIndex", shard.getSnapshotIndex())
                .putIf(!shard.getStoreDigest().isEmpty(), "storeDigest", shard.getStoreDigest())
                .put("featureLevel", shard.getFeatureLevel())
                .put("leaderChanges", shard.getLeaderChanges())
                .put("logBytes", shard.getLogBytes())
                .put("snapshotBytes", shard.getSnapshotBytes())
                .put("storeBytes", shard.getStoreBytes())
                .putIf(shard.hasClaims(), "claimsHeld", shard.getClaims().getHeld())
                .putIf(shard.hasClaims(), "claimsWaiting", shard.getClaims().getWaiting())
                .putIf(shard.hasClaims(), "claimsInTrouble", shard.getClaims().getInTrouble());
    }
}
