package io.muster.raft.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.muster.codec.value.NodeDirectoryCodec;
import io.muster.raft.proto.JoinWire;
import io.muster.raft.proto.JoinWire.CompareReply;
import io.muster.raft.proto.JoinWire.CompareReply.Agreement;
import io.muster.raft.proto.JoinWire.CompareRequest;
import io.muster.raft.proto.JoinWire.CopiedFile;
import io.muster.raft.proto.JoinWire.CopyReply;
import io.muster.raft.proto.JoinWire.CopyRequest;
import io.muster.raft.proto.JoinWire.EndReply;
import io.muster.raft.proto.JoinWire.EndRequest;
import io.muster.raft.proto.JoinWire.ReadReply;
import io.muster.raft.proto.JoinWire.ReadRequest;
import io.muster.raft.proto.JoinWire.StandingReply;
import io.muster.raft.proto.JoinWire.StandingRequest;
import io.muster.raft.proto.JoinWire.ViewReply;
import io.muster.raft.proto.JoinWire.ViewRequest;
import io.muster.storage.AppliedIndex;
import io.muster.support.FileTrees;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;

/** Reports this member's state to the others, gives copies of a shard to those that lack it, and compares entries. */
public final class JoinService {
    private static final int CHUNK_BYTES = 1 << 20;

    /** The local shards, as the service needs them. */
    public interface Shards {
        /** @throws IOException if that is unknown at the moment */
        PeerState state(UUID group) throws IOException;

        /** Copies a shard into a directory that does not exist yet; empty if less than {@code atLeast} is applied. */
        Optional<AppliedIndex> copy(UUID group, long atLeast, Path target) throws IOException;

        /**
         * Whether the entry that a member has applied is this node's, if this node leads in the member's term or a later one.
         *
         * @throws IOException if that is unknown at the moment
         */
        Agreement compare(UUID group, TermIndex applied, long currentTerm) throws IOException;

        /** @throws IOException if the shard is not open yet */
        MemberView view(UUID group) throws IOException;

        /** @throws IOException if this is not the Raft group of this cluster's shard 0 */
        NodesView nodes(UUID group) throws IOException;

        /**
         * Ratis's log entry with the shard's voters at an applied index.
         *
         * @throws IOException if they have changed since
         */
        byte[] configuration(UUID group, AppliedIndex at) throws IOException;

        /** As {@link PeerLinks#reachedNodes()}. */
        int reachedNodes();

        /** A member has called, so it is up. */
        void onContact(String id);
    }

    private interface Handler {
        MessageLite answer(byte[] request) throws IOException;
    }

    private final Shards shards;
    private final Path copies;
    /** The last copy that each member asked for, by its id. */
    private final Map<String, String> copyOf = new ConcurrentHashMap<>();

    /** @param copies a directory for nothing else, which is emptied */
    public JoinService(Shards shards, Path copies) throws IOException {
        this.shards = shards;
        this.copies = copies;
        FileTrees.delete(copies);
    }

    public ServerServiceDefinition definition() {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(JoinMethods.SERVICE);
        add(service, JoinMethods.STATE, this::state);
        add(service, JoinMethods.COPY, this::copy);
        add(service, JoinMethods.READ, this::read);
        add(service, JoinMethods.END, this::end);
        add(service, JoinMethods.COMPARE, this::compare);
        add(service, JoinMethods.VIEW, this::view);
        add(service, JoinMethods.NODES, this::nodes);
        add(
                service,
                JoinMethods.PING,
                request -> JoinWire.PingReply.newBuilder()
                        .setReachedNodes(shards.reachedNodes())
                        .build());
        return service.build();
    }

    private static void add(
            ServerServiceDefinition.Builder service, MethodDescriptor<byte[], byte[]> method, Handler handler) {
        service.addMethod(method, ServerCalls.asyncUnaryCall((request, reply) -> {
            try {
                reply.onNext(handler.answer(request).toByteArray());
                reply.onCompleted();
            } catch (IOException | RuntimeException e) {
                reply.onError(Status.UNAVAILABLE
                        .withDescription(String.valueOf(e.getMessage()))
                        .asRuntimeException());
            }
        }));
    }

    private StandingReply state(byte[] bytes) throws IOException {
        StandingRequest request = StandingRequest.parseFrom(bytes);
        PeerState state = shards.state(UUID.fromString(request.getGroup()));
        shards.onContact(request.getAsker());
        StandingReply.Builder reply = StandingReply.newBuilder()
                .setKind(StandingReply.Kind.valueOf(state.kind().name()))
                .setTerm(state.term())
                .setLastIndex(state.lastIndex());
        if (state.nodes().isStored()) {
            reply.setNodes(NodeDirectoryCodec.encode(state.nodes()));
        }
        return reply.build();
    }

    private JoinWire.NodesReply nodes(byte[] bytes) throws IOException {
        NodesView view = shards.nodes(
                UUID.fromString(JoinWire.NodesRequest.parseFrom(bytes).getGroup()));
        JoinWire.NodesReply.Builder reply =
                JoinWire.NodesReply.newBuilder().putAllSettledVersions(view.settledVersions());
        if (view.directory().isStored()) {
            reply.setNodes(NodeDirectoryCodec.encode(view.directory()));
        }
        return reply.build();
    }

    private CopyReply copy(byte[] bytes) throws IOException {
        CopyRequest request = CopyRequest.parseFrom(bytes);
        String id = UUID.randomUUID().toString();
        deletePreviousCopy(request.getAsker(), id);
        Files.createDirectories(copies);
        Optional<AppliedIndex> at =
                shards.copy(UUID.fromString(request.getGroup()), request.getAtLeast(), copies.resolve(id));
        CopyReply.Builder reply = CopyReply.newBuilder();
        if (at.isPresent()) {
            reply.setCopyId(id).setTerm(at.get().term()).setIndex(at.get().index());
            reply.setConfiguration(
                    ByteString.copyFrom(shards.configuration(UUID.fromString(request.getGroup()), at.get())));
            for (Path file : FileTrees.list(copies.resolve(id))) {
                reply.addFiles(CopiedFile.newBuilder()
                        .setName(file.getFileName().toString())
                        .setBytes(Files.size(file)));
            }
        }
        return reply.build();
    }

    /** A member reads one copy at a time, so one of its former ones was abandoned: it died, or its last call did not come through. */
    private void deletePreviousCopy(String asker, String id) throws IOException {
        String former = copyOf.put(asker, id);
        if (former != null) {
            FileTrees.delete(copies.resolve(former));
        }
    }

    private ReadReply read(byte[] bytes) throws IOException {
        ReadRequest request = ReadRequest.parseFrom(bytes);
        Path file = directoryOf(request.getCopyId())
                .resolve(Path.of(request.getFile()).getFileName());
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        try (FileChannel channel = FileChannel.open(file)) {
            int read = 0;
            while (read >= 0 && chunk.hasRemaining()) {
                read = channel.read(chunk, request.getOffset() + chunk.position());
            }
        }
        return ReadReply.newBuilder().setData(ByteString.copyFrom(chunk.flip())).build();
    }

    private EndReply end(byte[] bytes) throws IOException {
        FileTrees.delete(directoryOf(EndRequest.parseFrom(bytes).getCopyId()));
        return EndReply.getDefaultInstance();
    }

    /** Accepts only a UUID, so that the path stays within the copies. */
    private Path directoryOf(String copyId) {
        return copies.resolve(UUID.fromString(copyId).toString());
    }

    private CompareReply compare(byte[] bytes) throws IOException {
        CompareRequest request = CompareRequest.parseFrom(bytes);
        TermIndex applied = TermIndex.valueOf(request.getTerm(), request.getIndex());
        Agreement agreement = shards.compare(UUID.fromString(request.getGroup()), applied, request.getCurrentTerm());
        return CompareReply.newBuilder().setAgreement(agreement).build();
    }

    private ViewReply view(byte[] bytes) throws IOException {
        MemberView view =
                shards.view(UUID.fromString(ViewRequest.parseFrom(bytes).getGroup()));
        return ViewReply.newBuilder()
                .setTerm(view.term())
                .setLeaderDead(view.leaderDead())
                .setAvoidsLeading(view.avoidsLeading())
                .setLastTerm(view.lastEntry().getTerm())
                .setLastIndex(view.lastEntry().getIndex())
                .build();
    }
}
