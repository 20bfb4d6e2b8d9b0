package io.muster.rpc.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.muster.cluster.NodeDirectory;
import io.muster.core.limit.MessageSizeLimits;
import io.muster.rpc.transport.RpcChannels;
import io.muster.security.ClusterCredentials;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The admin services of all nodes, this one's included; connects when first asked. */
public final class AdminPeers implements AutoCloseable {
    private final @Nullable ClusterCredentials credentials;
    private volatile SortedMap<String, Peer> peers = new TreeMap<>();
    private final ConcurrentMap<Peer, ManagedChannel> channels = new ConcurrentHashMap<>();

    /** @param credentials what proves this node to the others; null if the cluster has none */
    public AdminPeers(List<Peer> peers, @Nullable ClusterCredentials credentials) {
        this.credentials = credentials;
        update(peers);
    }

    /** A channel to a node's rpc port that presents the cluster's credentials. */
    public static ManagedChannelBuilder<?> channelTo(String host, int port, @Nullable ClusterCredentials credentials) {
        return RpcChannels.to(host, port, credentials)
                .intercept(new SecretClientInterceptor(credentials))
                .maxInboundMessageSize(MessageSizeLimits.DEFAULT.responseBytes());
    }

    /** The nodes of a directory that can be called. */
    public static List<Peer> of(NodeDirectory directory) {
        return directory.callable().stream()
                .map(node -> new Peer(node.id(), node.rpcHost(), node.rpcPort()))
                .toList();
    }

    /** Calls these nodes from now on. Calls to others that are under way may finish. */
    public void update(List<Peer> next) {
        SortedMap<String, Peer> byId = new TreeMap<>();
        next.forEach(peer -> byId.put(peer.nodeId(), peer));
        peers = byId;
        for (Peer peer : List.copyOf(channels.keySet())) {
            if (!next.contains(peer)) {
                Optional.ofNullable(channels.remove(peer)).ifPresent(ManagedChannel::shutdown);
            }
        }
    }

    /** A node's id and where its services listen. */
    public record Peer(String nodeId, String host, int port) {
        public String address() {
            return host + ":" + port;
        }
    }

    public List<Peer> all() {
        return List.copyOf(peers.values());
    }

    public boolean knows(String nodeId) {
        return peers.containsKey(nodeId);
    }

    /** Asks a node; completes exceptionally with gRPC's status if it does not answer in time. */
    public <Q, A> CompletableFuture<A> ask(
            String nodeId, MethodDescriptor<Q, A> method, Q request, long timeoutMillis, ClientInterceptor... extras) {
        UnaryObserver<A> answer = new UnaryObserver<>(new CompletableFuture<>());
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
        try {
            ClientCalls.asyncUnaryCall(channel(nodeId, extras).newCall(method, options), request, answer);
        } catch (IllegalArgumentException e) {
            answer.onError(e);
        }
        return answer.future;
    }

    /** @throws IllegalArgumentException if there is no such node */
    public Channel channel(String nodeId, ClientInterceptor... extras) {
        Peer peer = peers.get(nodeId);
        if (peer == null) {
            throw new IllegalArgumentException("there is no node " + nodeId);
        }
        ManagedChannel channel = channels.computeIfAbsent(
                peer,
                unconnected -> channelTo(peer.host(), peer.port(), credentials).build());
        // gRPC would wait up to two minutes before it tries a node again that was down.
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.enterIdle();
        }
        return ClientInterceptors.intercept(channel, extras);
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }

    private record UnaryObserver<A>(CompletableFuture<A> future) implements StreamObserver<A> {

        @Override
        public void onNext(A value) {
            future.complete(value);
        }

        @Override
        public void onError(Throwable failure) {
            future.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            future.completeExceptionally(new IllegalStateException("no answer"));
        }
    }
}
