package io.muster.raft.peer;

import com.google.protobuf.MessageLite;
import io.muster.codec.NodeDirectoryCodec;
import io.muster.raft.files.ShardDirectories;
import io.muster.raft.proto.JoinWire;
import io.muster.raft.proto.JoinWire.CompareReply;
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
        channel.resetConnectBackoff();
        StandingReply reply = StandingReply.parseFrom(call(
                JoinMethods.STATE,
                StandingRequest.newBuilder()
                        .setGroup(group.toString())
                        .setAsker(selfId)
                        .build(),
                STATE_TIMEOUT_MILLIS));
        return new PeerState(
                kind(reply), reply.getTerm(), reply.getLastIndex(), NodeDirectoryCodec.decode(reply.getNodes()));
    }

    /** What it knows of the cluster's nodes. */
    NodesView nodes(UUID firstGroup, Duration timeout) throws IOException {
        channel.resetConnectBackoff();
        JoinWire.NodesRequest request = JoinWire.NodesRequest.newBuilder()
                .setGroup(firstGroup.toString())
                .build();
        JoinWire.NodesReply reply = JoinWire.NodesReply.parseFrom(call(JoinMethods.NODES, request, timeout.toMillis()));
        return new NodesView(NodeDirectoryCodec.decode(reply.getNodes()), reply.getSettledVersionsMap());
    }

    /**
     * Whether its log holds an entry that this node has applied; within a second.
     *
     * @param currentTerm this node's
     */
    public EntryMatch compare(UUID group, TermIndex applied, long currentTerm) throws IOException {
        CompareReply reply = CompareReply.parseFrom(call(
                JoinMethods.COMPARE,
                CompareRequest.newBuilder()
                        .setGroup(group.toString())
                        .setTerm(applied.getTerm())
                        .setIndex(applied.getIndex())
                        .setCurrentTerm(currentTerm)
                        .build(),
                STATE_TIMEOUT_MILLIS));
        return switch (reply.getAgreement()) {
            case AGREES -> EntryMatch.SAME;
            case CONTRADICTS -> EntryMatch.DIVERGED;
            case UNKNOWN, UNRECOGNIZED -> EntryMatch.UNKNOWN;
        };
    }

    /** What it sees of the shard's leader now; within 300 ms. */
    public MemberView view(UUID group) throws IOException {
        channel.resetConnectBackoff();
        ViewRequest request =
                ViewRequest.newBuilder().setGroup(group.toString()).build();
        ViewReply reply = ViewReply.parseFrom(call(JoinMethods.VIEW, request, VIEW_TIMEOUT_MILLIS));
        return new MemberView(
                reply.getTerm(),
                reply.getLeaderDead(),
                TermIndex.valueOf(reply.getLastTerm(), reply.getLastIndex()),
                reply.getAvoidsLeading());
    }

    private static PeerState.Kind kind(StandingReply reply) throws IOException {
        return switch (reply.getKind()) {
            case NOTHING -> PeerState.Kind.NOTHING;
            case FOLLOWS -> PeerState.Kind.FOLLOWS;
            case LEADS -> PeerState.Kind.LEADS;
            case RESTORED -> PeerState.Kind.RESTORED;
            case LOST -> PeerState.Kind.LOST;
            case VOTE_LOST -> PeerState.Kind.VOTE_LOST;
            case UNRECOGNIZED -> throw new IOException("an unknown peer state");
        };
    }

    /** Copies what it has applied of a shard into this node's directories; empty if that is less than {@code atLeast}. */
    public Optional<TermIndex> copy(long atLeast, ShardDirectories directories) throws IOException {
        CopyReply copy = CopyReply.parseFrom(call(
                JoinMethods.COPY,
                CopyRequest.newBuilder()
                        .setGroup(directories.group().toString())
                        .setAtLeast(atLeast)
                        .setAsker(selfId)
                        .build(),
                COPY_TIMEOUT_MILLIS));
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
            call(JoinMethods.END, EndRequest.newBuilder().setCopyId(copyId).build(), COPY_TIMEOUT_MILLIS);
        } catch (IOException e) {
            LOG.debug("copy {} is not ended", copyId, e);
        }
    }

    private void read(String copyId, CopiedFile file, Path target) throws IOException {
        try (OutputStream out = Files.newOutputStream(target)) {
            long offset = 0;
            while (offset < file.getBytes()) {
                byte[] chunk = ReadReply.parseFrom(call(
                                JoinMethods.READ,
                                ReadRequest.newBuilder()
                                        .setCopyId(copyId)
                                        .setFile(file.getName())
                                        .setOffset(offset)
                                        .build(),
                                COPY_TIMEOUT_MILLIS))
                        .getData()
                        .toByteArray();
                if (chunk.length == 0) {
                    throw new IOException(file.getName() + " ends after " + offset + " bytes");
                }
                out.write(chunk);
                offset += chunk.length;
            }
        }
    }

    private byte[] call(MethodDescriptor<byte[], byte[]> method, MessageLite request, long timeoutMillis)
            throws IOException {
        try {
            return ClientCalls.blockingUnaryCall(
                    channel,
                    method,
                    CallOptions.DEFAULT.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS),
                    request.toByteArray());
        } catch (StatusRuntimeException e) {
            throw new IOException(e.getStatus().toString(), e);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
