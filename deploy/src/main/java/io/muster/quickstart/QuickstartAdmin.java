package io.muster.quickstart;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.quickstart.QuickstartLayout.NodeLayout;
import io.muster.rpc.client.SecretClientInterceptor;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import io.muster.rpc.proto.AdminWire.NodeStatusRequest;
import io.muster.rpc.proto.AdminWire.Refusal;
import io.muster.rpc.proto.AdminWire.ShardState;
import io.muster.rpc.transport.RpcCredentials;
import io.muster.security.ClusterCredentials;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The quickstart's calls of the admin API. A result is empty if asking again may help. Not thread-safe. */
final class QuickstartAdmin implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 5;
    private static final Set<Status.Code> RETRIABLE =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.NOT_FOUND);
    private static final GroupRequest DEMO_GROUP =
            GroupRequest.newBuilder().setGroupId(WordCount.GROUP).build();

    private final QuickstartLayout layout;
    private final ClusterCredentials credentials;
    private final Map<NodeLayout, ManagedChannel> channels = new HashMap<>();

    QuickstartAdmin(QuickstartLayout layout) throws QuickstartException {
        this.layout = layout;
        this.credentials = layout.security().adminCredentials();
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
            return Optional.of(
                    call.apply(AdminServiceGrpc.newBlockingStub(channels.computeIfAbsent(node, this::connect))
                            .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)));
        } catch (StatusRuntimeException e) {
            if (RETRIABLE.contains(e.getStatus().getCode())) {
                return Optional.empty();
            }
            throw new QuickstartException(node.name() + " refused an admin call: " + e.getMessage(), e);
        }
    }

    private ManagedChannel connect(NodeLayout node) {
        return Grpc.newChannelBuilderForAddress(
                        QuickstartLayout.HOST, node.rpcPort(), RpcCredentials.ofClient(credentials))
                .intercept(new SecretClientInterceptor(credentials))
                .build();
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
