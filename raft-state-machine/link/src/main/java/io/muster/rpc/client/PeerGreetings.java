package io.muster.rpc.client;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.cluster.ClusterIdentity;
import io.muster.codec.value.ValueCodec;
import io.muster.rpc.client.AdminPeers.Peer;
import io.muster.rpc.proto.PeerServiceGrpc;
import io.muster.rpc.proto.Wire;
import io.muster.security.ClusterCredentials;
import io.muster.session.NodeIdentity;
import io.muster.wire.NodeFrames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Exchanges identities with the other nodes, before this node joins the cluster. */
public final class PeerGreetings {
    private final NodeIdentity self;
    private final List<Peer> peers;
    private final @Nullable ClusterCredentials credentials;

    /** @param peers all nodes but this one */
    public PeerGreetings(NodeIdentity self, List<Peer> peers, @Nullable ClusterCredentials credentials) {
        this.self = self;
        this.peers = List.copyOf(peers);
        this.credentials = credentials;
    }

    /** What came back from a peer. */
    public sealed interface Answer {
        /**
         * It is a node of this cluster.
         *
         * @param cluster as it knows the cluster; its incarnation is empty if it knows of no founding
         * @param empty whether its data directory held nothing when it started
         */
        record SameCluster(String nodeId, ClusterIdentity cluster, boolean empty) implements Answer {}

        /**
         * Nobody answered there, or nobody with the cluster's credentials.
         *
         * @param isUnimplemented whether a server runs there that does not have the call
         */
        record NoAnswer(String nodeId, String reason, boolean isUnimplemented) implements Answer {}

        /** The peer is not the expected node of this cluster, or it rejects our identity. */
        record Mismatch(String nodeId, String reason) implements Answer {}
    }

    /** Asks all peers, one after the other; blocks for this long for each at most. */
    public List<Answer> greetAll(Duration timeout) {
        return peers.stream().map(peer -> greet(peer, timeout)).toList();
    }

    private Answer greet(Peer peer, Duration timeout) {
        ManagedChannel channel =
                AdminPeers.channelTo(peer.host(), peer.port(), credentials).build();
        try {
            Wire.Greeting theirs = PeerServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .greet(NodeFrames.greeting(self));
            return validate(peer, theirs);
        } catch (StatusRuntimeException e) {
            Status status = e.getStatus();
            return status.getCode() == Status.Code.FAILED_PRECONDITION
                    ? new Answer.Mismatch(peer.nodeId(), String.valueOf(status.getDescription()))
                    : new Answer.NoAnswer(
                            peer.nodeId(),
                            status.getCode() + (status.getDescription() == null ? "" : ": " + status.getDescription()),
                            status.getCode() == Status.Code.UNIMPLEMENTED);
        } finally {
            channel.shutdownNow();
        }
    }

    private Answer validate(Peer peer, Wire.Greeting theirs) {
        if (!theirs.getNodeId().equals(peer.nodeId())) {
            return new Answer.Mismatch(
                    peer.nodeId(),
                    "at " + peer.address() + ", node.id is " + theirs.getNodeId() + " and not " + peer.nodeId());
        }
        ClusterIdentity cluster = ValueCodec.decode(theirs.getCluster());
        Optional<String> difference = cluster.differenceTo(self.cluster());
        return difference.isPresent()
                ? new Answer.Mismatch(peer.nodeId(), "at node " + peer.nodeId() + ", " + difference.get())
                : new Answer.SameCluster(peer.nodeId(), cluster, theirs.getEmpty());
    }
}
