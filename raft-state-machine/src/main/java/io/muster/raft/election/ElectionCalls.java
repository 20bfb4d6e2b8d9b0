package io.muster.raft.election;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;

/** The two calls of Ratis's election protocol that Muster makes itself. */
record ElectionCalls(RaftServer.Division division) {
    /**
     * Makes this follower a candidate without timeout and pre-vote, as if its leader had handed over to it. Ratis refuses unless the
     * entry is of the current term, so a node that has voted meanwhile does not stand.
     *
     * @return whether the election has begun
     */
    boolean startElection(RaftPeerId leader, TermIndex lastEntry) throws IOException {
        StartLeaderElectionRequestProto request = StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(header(leader, division.getId()))
                .setLeaderLastEntry(lastEntry.toProto())
                .build();
        return division.getRaftServer()
                .startLeaderElection(request)
                .getServerReply()
                .getSuccess();
    }

    /**
     * Opens the connection that a candidate would need to a live member, and runs the code of a vote on both sides. The request is a
     * pre-vote with an empty log: it changes no term and no vote.
     */
    void warmUp(RaftPeerId member) throws IOException {
        RaftServerRpc rpc = division.getRaftServer().getServerRpc();
        try {
            rpc.requestVote(RequestVoteRequestProto.newBuilder()
                    .setServerRequest(header(division.getId(), member))
                    .setPreVote(true)
                    .build());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNAVAILABLE) {
                // The channel still backs off from the member's last outage, for up to two minutes. This replaces it.
                rpc.handleException(member, e, true);
            }
            throw new IOException(e);
        }
    }

    private RaftRpcRequestProto header(RaftPeerId from, RaftPeerId to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.toByteString())
                .setReplyId(to.toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(division.getMemberId().getGroupId().toByteString()))
                .build();
    }
}
