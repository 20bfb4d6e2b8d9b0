package io.muster.raft.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.muster.codec.value.NodeDirectoryCodec;
import io.muster.raft.files.ShardDirectories;
import io.muster.raft.proto.JoinWire;
import io.muster.raft.proto.JoinWire.CompareReply;
import io.muster.raft.proto.JoinWire.CompareReply.Agreement;
import io.muster.raft.proto.JoinWire.CompareRequest;
import io.muster.raft.proto.JoinWire.CopiedFile;
import io.muster.raft.proto.JoinWire.CopyReply;
import io.muster.raft.proto.JoinWire.CopyRequest;
import io.muster.raft.proto.JoinWire.EndRequest;
import io.muster.raft.proto.JoinWire.ReadReply;
import io.muster.raft.proto.JoinWire.ReadRequest;
import io.muster.raft.proto.JoinWire.StandingReply;
import io.muster.raft.proto.JoinWire.StandingRequest;
import io.muster.raft.proto.JoinWire.ViewReply;
import io.muster.raft.proto.JoinWire.ViewRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the join service of another member. Blocks; every call fails with an {@link IOException}. */
public final class JoinClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JoinClient.class);
    private static final long STATE_TIMEOUT_MILLIS = 1_000;
    private static final long VIEW_TIMEOUT_MILLIS = 300;

    private static final long COPY_TIMEOUT_MILLIS = 60_000;

    private final String selfId;
    private final ManagedChannel channel;

    /** @param address host and port of its Raft server */
    JoinClient(String selfId, String address, RaftTransport transport) {
        this.selfId = selfId;
        this.channel = transport.channelTo(address);
    }

    /** Its state in this shard; within a second. */
    public PeerState state(UUID group) throws IOException {

        var request = StandingRequest.newBuilder().setGroup(group.toString()).setAsker(selfId);
        StandingReply reply = StandingReply.parseFrom(call(JoinMethods.STATE, request, STATE_TIMEOUT_MILLIS));
        if (reply.getKind() == StandingReply.Kind.UNRECOGNIZED) {
            throw new IOException("an unknown peer state");
        }
        return new PeerState(
                PeerState.Kind.valueOf(reply.getKind().name()),
                reply.getTerm(),
                reply.getLastIndex(),
                NodeDirectoryCodec.decode(reply.getNodes()));
    }

    /** How many nodes it reaches; within a second. */
    int ping() throws IOException {
        return JoinWire.PingReply.parseFrom(
                        call(JoinMethods.PING, JoinWire.PingRequest.newBuilder(), STATE_TIMEOUT_MILLIS))
                .getReachedNodes();
    }

    /** What it knows of the cluster's nodes. */
    NodesView nodes(UUID firstGroup, Duration timeout) throws IOException {

        var request = JoinWire.NodesRequest.newBuilder().setGroup(firstGroup.toString());
        JoinWire.NodesReply reply = JoinWire.NodesReply.parseFrom(call(JoinMethods.NODES, request, timeout.toMillis()));
        return new NodesView(NodeDirectoryCodec.decode(reply.getNodes()), reply.getSettledVersionsMap());
    }

    /**
     * Whether its log holds an entry that this node has applied; within a second.
     *
     * @param currentTerm this node's
     */
    public Agreement compare(UUID group, TermIndex applied, long currentTerm) throws IOException {
        CompareRequest.Builder request = CompareRequest.newBuilder()
                .setGroup(group.toString())
                .setTerm(applied.getTerm())
                .setIndex(applied.getIndex())
                .setCurrentTerm(currentTerm);
        return CompareReply.parseFrom(call(JoinMethods.COMPARE, request, STATE_TIMEOUT_MILLIS))
                .getAgreement();
    }

    /** What it sees of the shard's leader now; within 300 ms. */
    public MemberView view(UUID group) throws IOException {

        var request = ViewRequest.newBuilder().setGroup(group.toString());
        ViewReply reply = ViewReply.parseFrom(call(JoinMethods.VIEW, request, VIEW_TIMEOUT_MILLIS));
        return new MemberView(
                reply.getTerm(),
                reply.getLeaderDead(),
                TermIndex.valueOf(reply.getLastTerm(), reply.getLastIndex()),
                reply.getAvoidsLeading());
    }

    /** Copies what it has applied of a shard into this node's directories; empty if that is less than {@code atLeast}. */
    public Optional<TermIndex> copy(long atLeast, ShardDirectories directories) throws IOException {
        var request = CopyRequest.newBuilder()
                .setGroup(directories.group().toString())
                .setAtLeast(atLeast)
                .setAsker(selfId);
        CopyReply copy = CopyReply.parseFrom(call(JoinMethods.COPY, request, COPY_TIMEOUT_MILLIS));
        if (copy.getCopyId().isEmpty()) {
            return Optional.empty();
        }
        TermIndex index = TermIndex.valueOf(copy.getTerm(), copy.getIndex());
        Path snapshot = directories.newSnapshot(index);
        for (CopiedFile file : copy.getFilesList()) {
            read(
                    copy.getCopyId(),
                    file,
                    snapshot.resolve(Path.of(file.getName()).getFileName()));
        }
        if (!copy.getConfiguration().isEmpty()) {
            directories.prepareVoters(copy.getConfiguration().toByteArray());
        }
        end(copy.getCopyId());
        return Optional.of(index);
    }

    /** The copy is complete, so it does not matter whether this call reaches the peer. */
    private void end(String copyId) {
        try {
            call(JoinMethods.END, EndRequest.newBuilder().setCopyId(copyId), COPY_TIMEOUT_MILLIS);
        } catch (IOException e) {
            LOG.debug("copy {} is not ended", copyId, e);
        }
    }

    private void read(String copyId, CopiedFile file, Path target) throws IOException {
        try (OutputStream out = Files.newOutputStream(target)) {
            var request = ReadRequest.newBuilder().setCopyId(copyId).setFile(file.getName());
            long offset = 0;
            while (offset < file.getBytes()) {
                ByteString chunk = ReadReply.parseFrom(
                                call(JoinMethods.READ, request.setOffset(offset), COPY_TIMEOUT_MILLIS))
                        .getData();
                if (chunk.isEmpty()) {
                    throw new IOException(file.getName() + " ends after " + offset + " bytes");
                }
                chunk.writeTo(out);
                offset += chunk.size();
            }
        }
    }

    private byte[] call(MethodDescriptor<byte[], byte[]> method, MessageLite.Builder request, long timeoutMillis)
            throws IOException {
        channel.resetConnectBackoff(); // gRPC's own back-off soon is longer than a node's restart

        try {
            return ClientCalls.blockingUnaryCall(
                    channel,
                    method,
                    CallOptions.DEFAULT.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS),
                    request.build().toByteArray());
        } catch (StatusRuntimeException e) {
            throw new IOException(e.getStatus().toString(), e);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
