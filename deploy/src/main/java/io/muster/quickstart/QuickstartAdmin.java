package io.muster.quickstart;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.quickstart.QuickstartLayout.NodeLayout;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.client.AdminPeers.Peer;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.NodeStatusRequest;
import io.muster.rpc.proto.AdminWire.Refusal;
import io.muster.rpc.proto.AdminWire.ShardState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The quickstart's calls of the admin API. A result is empty if asking again may help.  */
final class QuickstartAdmin implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 5;
    private static final Set<Status.Code> RETRIABLE =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.NOT_FOUND);
    private static final GroupRequest DEMO_GROUP =
            GroupRequest.newBuilder().setGroupId(WordCount.GROUP).build();

    private final QuickstartLayout layout;
    private final AdminPeers peers;

    QuickstartAdmin(QuickstartLayout layout) throws QuickstartException {
        this.layout = layout;
        List<Peer> nodes = layout.nodes().stream()
                .map(node -> new Peer(node.name(), QuickstartLayout.HOST, node.rpcPort()))
                .toList();
        this.peers = new AdminPeers(nodes, layout.security().adminCredentials());
    }

    /** The leader of the only shard. */
    Optional<NodeLayout> leaderSeenBy(NodeLayout node) throws QuickstartException {
        return ask(node, stub -> stub.nodeStatus(NodeStatusRequest.getDefaultInstance()))
                .flatMap(state -> state.getShardsList().stream().findFirst())
                .map(ShardState::getLeaderId)
                .filter(leader -> !leader.isEmpty())
                .map(layout::node);
    }

    /** The application's group. */
    Optional<GroupDetails> group(NodeLayout node) throws QuickstartException {
        return ask(node, stub -> stub.describeGroup(DEMO_GROUP));
    }

    /** The errors that the application got through any gateway. */
    Optional<List<Refusal>> refusals(NodeLayout node) throws QuickstartException {
        return ask(node, stub -> stub.listRefusals(DEMO_GROUP).getRefusalsList());
    }

    private <T> Optional<T> ask(NodeLayout node, Function<AdminServiceBlockingStub, T> call)
            throws QuickstartException {
        try {
            return Optional.of(call.apply(AdminServiceGrpc.newBlockingStub(peers.channel(node.name()))
                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)));
        } catch (StatusRuntimeException e) {
            if (RETRIABLE.contains(e.getStatus().getCode())) {
                return Optional.empty();
            }
            throw new QuickstartException(node.name() + " refused an admin call: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        peers.close();
    }
}
