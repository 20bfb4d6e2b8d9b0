package io.muster.cli.cluster;

import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.cli.client.WatchOutput;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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
            exitCodeList = {"0:Healthy.", "1:No node could be asked.", "2:Wrong usage.", "3:Unhealthy."},
            description =
                    "Every node and shard: roles, terms, log indices, disks, claims. Exits with 3 if a node is down,"
                            + " a shard has no leader, a disk is nearly full or upstream is away.")
    int status(
            @Mixin AdminOptions options,
            @Option(
                            names = "--digest",
                            description =
                                    "Also a digest of each store, equal on nodes with equal content. Reads the stores"
                                            + " from end to end: give large ones time with --timeout.")
                    boolean digest,
            @Option(
                            names = {"-w", "--watch"},
                            description = WatchOutput.HELP)
                    boolean watch) {
        if (watch && digest) {
            throw options.usageError("--watch cannot be combined with --digest");
        }
        if (watch) {
            return options.watch(ClusterCommand::updates, (stub, update) -> show(update.getStatus()));
        }
        return options.read(stub -> show(stub.clusterStatus(
                AdminWire.ClusterStatusRequest.newBuilder().setDigests(digest).build())));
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
                    Json.write(Map.of("shard", shard, "leader", leader)));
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
            return new Output("The cluster is at feature level " + raised + ".", Json.write(Map.of("level", raised)));
        });
    }

    /** The service's own default is the level of the oldest node, with which a raise during an upgrade would succeed and do nothing. */
    private static int newestLevel(AdminServiceBlockingStub stub) {
        return stub.clusterStatus(AdminWire.ClusterStatusRequest.getDefaultInstance()).getNodesList().stream()
                .mapToInt(AdminWire.NodeState::getSupportedFeatureLevel)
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
            return new Output(table.toString(), Json.write(json));
        });
    }

    public static Iterator<AdminWire.WatchClusterResponse> updates(AdminServiceBlockingStub stub) {
        return stub.watchCluster(AdminWire.WatchClusterRequest.getDefaultInstance());
    }

    static Output show(AdminWire.ClusterStatusResponse status) {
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
        List<Map<String, Object>> nodes = new ArrayList<>();
        for (AdminWire.NodeState node : status.getNodesList()) {
            if (!node.getReachable()) {
                table.row(node.getNodeId(), node.getRpcAddress(), "-", "unreachable", "-", "-", "-", "-", "-", "");
            }
            List<Map<String, Object>> shards = new ArrayList<>();
            node.getShardsList().forEach(shard -> {
                table.row(
                        node.getNodeId(),
                        node.getRpcAddress(),
                        shard.getShard(),
                        shard.getRole(),
                        shard.getLeaderId().isEmpty() ? "-" : shard.getLeaderId(),
                        shard.getTerm(),
                        shard.getAppliedIndex(),
                        shard.getCommitIndex(),
                        shard.getSnapshotIndex() < 0 ? "-" : shard.getSnapshotIndex(),
                        shortened(shard.getStoreDigest()));
                shards.add(json(shard));
            });
            nodes.add(json(node, shards));
        }
        ClusterHealth health = ClusterHealth.of(status);
        String text = "Cluster " + status.getClusterName() + ", " + status.getShards() + " shard(s)"
                + System.lineSeparator() + table + DiskText.table(status) + System.lineSeparator()
                + GatewayText.text(status) + claims(status)
                + gatewayWarnings(status) + health.text();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("clusterName", status.getClusterName());
        json.put("shards", status.getShards());
        json.put("nodes", nodes);
        json.put("bootstrapServers", status.getBootstrapServers());
        json.put("gatewayListeners", GatewayText.json(status));
        json.putAll(health.json());
        return new Output(text, Json.write(json), health.exitCode());
    }

    /** One line per problem, although a gateway reports it to every node. */
    private static String gatewayWarnings(AdminWire.ClusterStatusResponse status) {
        Set<String> all = new TreeSet<>();
        status.getNodesList().forEach(node -> all.addAll(node.getGatewayTroublesList()));
        StringBuilder lines = new StringBuilder();
        all.forEach(warning ->
                lines.append(System.lineSeparator()).append("Gateway ").append(warning));
        return lines.toString();
    }

    /** One line per shard that has a leader. */
    private static String claims(AdminWire.ClusterStatusResponse status) {
        return status.getNodesList().stream()
                .flatMap(node -> node.getShardsList().stream())
                .filter(AdminWire.ShardState::hasClaims)
                .sorted(Comparator.comparingInt(AdminWire.ShardState::getShard))
                .map(shard -> "%nClaims of shard %s: %s held, %s waiting, %s in trouble"
                        .formatted(
                                shard.getShard(),
                                shard.getClaims().getHeld(),
                                shard.getClaims().getWaiting(),
                                shard.getClaims().getInTrouble()))
                .collect(Collectors.joining());
    }

    private static boolean hasDigests(AdminWire.ClusterStatusResponse status) {
        return status.getNodesList().stream()
                .flatMap(node -> node.getShardsList().stream())
                .anyMatch(shard -> !shard.getStoreDigest().isEmpty());
    }

    private static String shortened(String digest) {
        return digest.substring(0, Math.min(DIGEST_LETTERS, digest.length()));
    }

    private static Map<String, Object> json(AdminWire.NodeState node, List<Map<String, Object>> shards) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("nodeId", node.getNodeId());
        json.put("address", node.getRpcAddress());
        json.put("reachable", node.getReachable());
        json.put("trouble", node.getTrouble());
        json.put("gateways", node.getGateways());
        json.put("gatewayTroubles", List.copyOf(node.getGatewayTroublesList()));
        json.put("supportedFeatureLevel", node.getSupportedFeatureLevel());
        if (node.hasDisk()) {
            json.put("disk", DiskText.json(node.getDisk()));
        }
        json.put("shards", shards);
        return json;
    }

    private static Map<String, Object> json(AdminWire.ShardState shard) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("shard", shard.getShard());
        json.put("role", shard.getRole());
        json.put("leader", shard.getLeaderId());
        json.put("term", shard.getTerm());
        json.put("appliedIndex", shard.getAppliedIndex());
        json.put("commitIndex", shard.getCommitIndex());
        json.put("snapshotIndex", shard.getSnapshotIndex());
        if (!shard.getStoreDigest().isEmpty()) {
            json.put("storeDigest", shard.getStoreDigest());
        }
        json.put("featureLevel", shard.getFeatureLevel());
        json.put("leaderChanges", shard.getLeaderChanges());
        json.put("logBytes", shard.getLogBytes());
        json.put("snapshotBytes", shard.getSnapshotBytes());
        json.put("storeBytes", shard.getStoreBytes());
        if (shard.hasClaims()) {
            json.put("claimsHeld", shard.getClaims().getHeld());
            json.put("claimsWaiting", shard.getClaims().getWaiting());
            json.put("claimsInTrouble", shard.getClaims().getInTrouble());
        }
        return json;
    }
}
