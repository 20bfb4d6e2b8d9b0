package io.muster.raft.peer;

import io.muster.raft.config.RaftConfig;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusException;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;

/** Sends single messages of Ratis's protocol to a node of the cluster {@code test}, in the name of another member. */
public final class RaftMessages implements AutoCloseable {
    private final String from;
    private final String to;
    private final ManagedChannel channel;

    public RaftMessages(String from, String to, String address) {
        this.from = from;
        this.to = to;
        this.channel = new RaftTransport(null).channelTo(address);
    }

    /** @param initializing whether the leader does not count the receiver yet */
    public void heartbeat(int shard, long term, boolean initializing) throws InterruptedException, StatusException {
        var call = ClientCalls.blockingBidiStreamingCall(
                channel, RaftServerProtocolServiceGrpc.getAppendEntriesMethod(), CallOptions.DEFAULT);
        call.write(AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header(shard))
                .setLeaderTerm(term)
                .setInitializing(initializing)
                .build());
        call.read();
        call.halfClose();
    }

    /** Sends the first chunk of a snapshot, and returns how the call went. */
    public Status.Code beginSnapshot(int shard, long term) {
        var call = ClientCalls.blockingBidiStreamingCall(
                channel, RaftServerProtocolServiceGrpc.getInstallSnapshotMethod(), CallOptions.DEFAULT);
        try {
            call.write(InstallSnapshotRequestProto.newBuilder()
                    .setServerRequest(header(shard))
                    .setLeaderTerm(term)
                    .setSnapshotChunk(InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder()
                            .setTermIndex(TermIndex.valueOf(term, 1).toProto()))
                    .build());
            call.read();
            call.halfClose();
            return Status.Code.OK;
        } catch (StatusException e) {
            return e.getStatus().getCode();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Status.Code.CANCELLED;
        }
    }

    /** @param last both term and index of the candidate's last entry */
    public RequestVoteReplyProto preVote(int shard, long last) {
        return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                .requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(header(shard))
                        .setPreVote(true)
                        .setCandidateLastEntry(TermIndex.valueOf(last, last).toProto())
                        .build());
    }

    private RaftRpcRequestProto header(int shard) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(from))
                .setReplyId(ByteString.copyFromUtf8(to))
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(RaftConfig.groupId("test", shard).toByteString()))
                .build();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
