package io.muster.cli.cluster;

import io.grpc.Status;
import io.muster.cli.client.AdminOptions;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.cli.client.Json;
import io.muster.cli.client.Table;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.ListedNode;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster nodes}. */
@Command(
        name = "nodes",
        description = "Lists, adds, removes and replaces the cluster's nodes, one at a time.",
        subcommands = RecoverCommand.class)
public final class NodesCommand {
    private static final String JOINING = "JOINING";
    private static final String LEAVING = "LEAVING";

    @Command(
            name = "list",
            footer = {
                "%nExamples:",
                "  muster nodes list --admin muster1:7070",
                "  muster nodes list --wait --timeout 120 --admin muster1:7070"
            },
            description = "Every node with its addresses, and in how many shards it votes and leads.")
    int list(
            @Mixin AdminOptions options,
            @Option(names = "--wait", description = "Waits until no node is joining or leaving, for at most --timeout.")
                    boolean wait) {
        return options.read(stub -> show(listOnce(stub, wait ? Set.of(JOINING, LEAVING) : Set.of()), ""));
    }

    @Command(
            name = "add",
            footer = {
                "%nExample:",
                "  muster nodes add node4 --raft muster4:7071 --rpc muster4:7070 --admin muster1:7070"
            },
            description =
                    "Announces a new node. Start it afterwards with an empty data directory: it catches up, and then gets its vote.")
    int add(
            @Mixin AdminOptions options,
            @Parameters(paramLabel = "NODE", description = "The new node's node.id.") String nodeId,
            @Option(names = "--raft", required = true, paramLabel = "HOST:PORT", description = "Its raft address.")
                    String raft,
            @Option(names = "--rpc", required = true, paramLabel = "HOST:PORT", description = "Its rpc address.")
                    String rpc) {
        AdminWire.AddNodeRequest request = AdminWire.AddNodeRequest.newBuilder()
                .setNodeId(nodeId)
                .setRaftAddress(raft)
                .setRpcAddress(rpc)
                .build();
        return change(options, stub -> stub.addNode(request), startHint(nodeId));
    }

    @Command(
            name = "remove",
            footer = {"%nExample:", "  muster nodes remove node4 --admin muster1:7070"},
            description =
                    "Removes a live or lost node, or undoes an unfinished add. A live node hands over its shards and stops.")
    int remove(@Mixin AdminOptions options, @Parameters(paramLabel = "NODE", description = "Node id.") String nodeId) {
        AdminWire.RemoveNodeRequest request =
                AdminWire.RemoveNodeRequest.newBuilder().setNodeId(nodeId).build();
        return change(options, stub -> stub.removeNode(request), "Node " + nodeId + " is removed.");
    }

    @Command(
            name = "replace",
            footer = {
                "%nExamples:",
                "  muster nodes replace node3 --admin muster1:7070",
                "  muster nodes replace node3 --raft muster9:7071 --rpc muster9:7070 --admin muster1:7070"
            },
            description =
                    "Removes a live or lost node, and announces a new one with the same id. Start that with an empty data directory.")
    int replace(
            @Mixin AdminOptions options,
            @Parameters(paramLabel = "NODE", description = "Node id.") String nodeId,
            @Option(names = "--raft", defaultValue = "", paramLabel = "HOST:PORT", description = "Default: as before.")
                    String raft,
            @Option(names = "--rpc", defaultValue = "", paramLabel = "HOST:PORT", description = "Default: as before.")
                    String rpc) {
        AdminWire.ReplaceNodeRequest request = AdminWire.ReplaceNodeRequest.newBuilder()
                .setNodeId(nodeId)
                .setRaftAddress(raft)
                .setRpcAddress(rpc)
                .build();
        return change(options, stub -> stub.replaceNode(request), "The old node is removed. " + startHint(nodeId));
    }

    private static String startHint(String nodeId) {
        return "Start node " + nodeId + " with an empty data directory; 'muster nodes list --wait' waits for its vote.";
    }

    /** Waits for the part that needs nothing from the operator: a leaving node has left. */
    private static int change(
            AdminOptions options,
            Function<AdminServiceBlockingStub, AdminWire.ChangeNodesResponse> request,
            String done) {
        AtomicLong version = new AtomicLong();
        return options.changeAndAwait(
                stub -> {
                    AdminWire.ChangeNodesResponse stored = request.apply(stub);
                    version.set(stored.getVersion());
                    return stored.getRpcAddressesList();
                },
                stub -> {
                    AdminWire.ListNodesResponse list = listOnce(stub, Set.of(LEAVING));
                    if (list.getVersion() < version.get()) {
                        throw notYet("the change is stored, but not every node has applied it yet");
                    }
                    return show(list, done);
                });
    }

    private static AdminWire.ListNodesResponse listOnce(AdminServiceBlockingStub stub, Set<String> unfinished) {
        AdminWire.ListNodesResponse list = stub.listNodes(AdminWire.ListNodesRequest.getDefaultInstance());
        for (ListedNode node : list.getNodesList()) {
            if (unfinished.contains(node.getState())) {
                throw notYet("node " + node.getNodeId() + " is still "
                        + node.getState().toLowerCase(Locale.ROOT) + "; the change goes on without this command");
            }
        }
        return list;
    }

    private static RuntimeException notYet(String reason) {
        return Status.UNAVAILABLE.withDescription(reason).asRuntimeException();
    }

    private static Output show(AdminWire.ListNodesResponse list, String closing) {
        Table table = new Table("NODE", "RAFT", "RPC", "STATE", "ANSWERS", "VOTES IN", "LEADS");
        for (ListedNode node : list.getNodesList()) {
            boolean up = node.getReachable();
            table.row(
                    node.getNodeId(),
                    node.getRaftAddress(),
                    node.getRpcAddress(),
                    node.getState().toLowerCase(Locale.ROOT),
                    up ? "yes" : node.getTimedOut() ? "not in time" : "no",
                    up ? node.getVotingShardsCount() + "/" + list.getShards() : "-",
                    up ? node.getLedShardsCount() : "-");
        }
        Json json = new Json()
                .put("version", list.getVersion())
                .put("shards", list.getShards())
                .putEach("nodes", list.getNodesList(), NodesCommand::json);
        return new Output((table + "%n%n".formatted() + closing).strip(), json);
    }

    private static Json json(ListedNode node) {
        return new Json()
                .put("nodeId", node.getNodeId())
                .put("raftAddress", node.getRaftAddress())
                .put("rpcAddress", node.getRpcAddress())
                .put("state", node.getState())
                .put("reachable", node.getReachable())
                .put("timedOut", node.getTimedOut())
                .put("votingShards", node.getVotingShardsList())
                .put("ledShards", node.getLedShardsList());
    }
}
