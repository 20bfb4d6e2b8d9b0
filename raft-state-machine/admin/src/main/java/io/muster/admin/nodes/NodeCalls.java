package io.muster.admin.nodes;

import static io.muster.admin.call.CallThreads.await;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.CallThreads;
import io.muster.admin.call.LeaderCalls;
import io.muster.admin.call.LocalNode;
import io.muster.admin.call.MethodTable;
import io.muster.cluster.NodeDirectory;
import io.muster.cluster.NodeDirectory.Node;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.ChangeNodesResponse;
import io.muster.rpc.proto.AdminWire.ListNodesResponse;
import io.muster.rpc.proto.AdminWire.ListedNode;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.session.NodeIdentity;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Answers the admin calls that list and change the cluster's nodes. The leader of shard 0 decides on changes. */
public record NodeCalls(
        NodeIdentity self, LocalNode node, NodeStatusCalls states, LeaderCalls leaders, AdminPeers peers) {
    public void addTo(MethodTable methods) {
        methods.add(AdminServiceGrpc.getListNodesMethod(), request -> list());
        addChange(
                methods,
                AdminServiceGrpc.getAddNodeMethod(),
                (rules, request) -> rules.add(request.getNodeId(), request.getRaftAddress(), request.getRpcAddress()));
        addChange(
                methods, AdminServiceGrpc.getRemoveNodeMethod(), (rules, request) -> rules.remove(request.getNodeId()));
        addChange(
                methods,
                AdminServiceGrpc.getReplaceNodeMethod(),
                (rules, request) ->
                        rules.replace(request.getNodeId(), request.getRaftAddress(), request.getRpcAddress()));
    }

    private <Q extends Message> void addChange(
            MethodTable methods,
            MethodDescriptor<Q, ChangeNodesResponse> method,
            BiFunction<NodeChangeRules, Q, NodeDirectory> rule) {
        methods.add(method, request -> leaders.ask(method, 0, request, led -> change(rules -> rule.apply(rules, led))));
    }

    /** The directory is read before the nodes are asked. If it changes meanwhile, its version makes the proposal fail. */
    private ChangeNodesResponse change(Function<NodeChangeRules, NodeDirectory> rule) {
        NodeDirectory current = self.nodes().current();
        List<NodeState> all = states.ofAll();
        String incarnation = self.cluster().incarnation();
        if (incarnation.isEmpty()) {
            throw LeaderCalls.noLeader(0);
        }
        NodeDirectory next = rule.apply(new NodeChangeRules(current.of(incarnation), reachable(all)));
        if (next.equals(current)) {
            return response(current);
        }
        requireEqualFiles(current, reachable(all));
        CallDeadlines.requireNotCancelled();
        if (!await(node.proposeNodes(next))) {
            throw ErrorDetails.error(
                    Status.UNAVAILABLE.withDescription(
                            "another change or a new leader came in between; see 'muster nodes list', and repeat the command"),
                    "CHANGE_NOT_CONFIRMED");
        }
        return response(next);
    }

    /** The first change stores this node's list for all. A node whose own entry differs could not start again. */
    private void requireEqualFiles(NodeDirectory current, Set<String> up) {
        List<String> others = up.stream()
                .filter(id -> !current.isStored() && !id.equals(self.nodeId()))
                .toList();
        List<ListNodesResponse> files = CallThreads.all(
                others.stream(),
                id -> await(peers.ask(
                        id,
                        AdminServiceGrpc.getListNodesMethod(),
                        AdminWire.ListNodesRequest.getDefaultInstance(),
                        CallDeadlines.remainingMillis(LeaderCalls.TIMEOUT_MILLIS))));
        for (int i = 0; i < others.size(); i++) {
            requireEqualFile(current, others.get(i), files.get(i));
        }
    }

    private void requireEqualFile(NodeDirectory current, String otherId, ListNodesResponse theirs) {
        List<Node> listed = theirs.getNodesList().stream()
                .map(each -> new Node(
                        each.getNodeId(), 0, each.getRaftAddress(), each.getRpcAddress(), NodeDirectory.State.VOTING))
                .toList();
        if (theirs.getVersion() == 0 && !listed.equals(current.nodes())) {
            throw AdminErrors.refusal(
                    "FILES_DIFFER",
                    "the file of node " + otherId + " lists other nodes or addresses than that of node " + self.nodeId()
                            + "; make them equal first");
        }
    }

    private static Set<String> reachable(List<NodeState> all) {
        return all.stream()
                .filter(NodeState::getReachable)
                .map(NodeState::getNodeId)
                .collect(Collectors.toSet());
    }

    private static ChangeNodesResponse response(NodeDirectory directory) {
        return ChangeNodesResponse.newBuilder()
                .setVersion(directory.version())
                .addAllRpcAddresses(directory.in(NodeDirectory.State.VOTING).stream()
                        .map(Node::rpcAddress)
                        .toList())
                .build();
    }

    private ListNodesResponse list() {
        NodeDirectory directory = self.nodes().current();
        List<NodeState> all = states.ofAllQuickly();
        ListNodesResponse.Builder response = ListNodesResponse.newBuilder()
                .setVersion(directory.version())
                .setShards(self.configured().shards());
        for (Node listed : directory.nodes()) {
            boolean callable = directory.callable().contains(listed);
            response.addNodes(describe(
                    listed,
                    all.stream()
                            .filter(state -> callable && state.getNodeId().equals(listed.id()))
                            .findFirst()
                            .orElse(NodeState.getDefaultInstance())));
        }
        return response.build();
    }

    private static ListedNode describe(Node listed, NodeState state) {
        ListedNode.Builder described = ListedNode.newBuilder()
                .setNodeId(listed.id())
                .setRaftAddress(listed.raftAddress())
                .setRpcAddress(listed.rpcAddress())
                .setState(listed.state().name())
                .setReachable(state.getReachable())
                .setTimedOut(state.getTimedOut());
        for (AdminWire.ShardState shard : state.getShardsList()) {
            if (!shard.getRole().equals("LISTENER")) {
                described.addVotingShards(shard.getShard());
            }
            if (shard.getRole().equals("LEADER")) {
                described.addLedShards(shard.getShard());
            }
        }
        return described.build();
    }
}
