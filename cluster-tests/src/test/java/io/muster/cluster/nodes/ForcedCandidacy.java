package io.muster.cluster.nodes;

import io.muster.rpc.proto.AdminWire.ShardState;
import io.muster.security.ClusterSecret;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.MetadataUtils;

/** Makes followers of the first shard candidates without timeout and pre-vote, by the call that a fast fail-over uses. */
public final class ForcedCandidacy {
    private static final int ANSWER_SECONDS = 10;

    private ForcedCandidacy() {}

    /** Returns whether all of them stood in the same term. Ratis refuses a node that has seen that term already. */
    public static boolean standTogether(List<MusterNode> followers) {
        ShardState before = MusterCluster.shard(followers.get(0));
        return !before.getLeaderId().isEmpty() && followers.stream().allMatch(node -> stand(node, before));
    }

    private static boolean stand(MusterNode node, ShardState before) {
        String shardName = "muster/" + node.clusterName() + "/0";
        RaftGroupId shard = RaftGroupId.valueOf(UUID.nameUUIDFromBytes(shardName.getBytes(StandardCharsets.UTF_8)));
        StartLeaderElectionRequestProto request = StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(RaftPeerId.valueOf(before.getLeaderId()).toByteString())
                        .setReplyId(RaftPeerId.valueOf(node.id()).toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(shard.toByteString())))
                .setLeaderLastEntry(TermIndex.valueOf(before.getTerm(), 0).toProto())
                .build();
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("muster-node", Metadata.ASCII_STRING_MARSHALLER), node.id());
        headers.put(
                Metadata.Key.of("muster-token", Metadata.ASCII_STRING_MARSHALLER),
                new ClusterSecret(MusterLayout.SECRET).token(ClusterSecret.Port.RAFT));
        ManagedChannel channel = NettyChannelBuilder.forTarget("dns:///" + node.raftAddress())
                .usePlaintext()
                .build();
        try {
            return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS)
                    .startLeaderElection(request)
                    .getServerReply()
                    .getSuccess();
        } finally {
            channel.shutdownNow();
        }
    }
}
