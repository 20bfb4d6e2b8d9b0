package io.muster.cli.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminServiceGrpc.AdminServiceBlockingStub;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.security.ClusterCredentials;
import io.muster.security.ClusterSecret;
import io.muster.security.ClusterTls;
import io.muster.server.config.MusterConfig.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** One attempt of a command at one node. Knows whether a change may have been made, and describes failures. */
final class AdminConnection implements ClientInterceptor, AutoCloseable {
    private static final Set<String> NOTHING_DONE = Set.of(ErrorDetails.NO_LEADER, ErrorDetails.NODE_STARTING);
    private static final String GIVE_RPC_ADDRESS = "give --admin a node's rpc address";

    private final HandshakeTracker handshake = new HandshakeTracker();
    private final AtomicInteger changesSent = new AtomicInteger();
    private final Address address;
    private final Settings settings;
    private final ManagedChannel channel;

    /** The options that apply to all connections. */
    record Settings(
            @Nullable ClusterCredentials credentials,
            Map<Address, ClusterSecret> ownSecrets,
            Duration connectTimeout,
            Duration timeout) {
        /** The secret of a node that this user has started goes to that node alone. */
        @Nullable
        ClusterCredentials credentialsFor(Address address) {
            return ownSecrets.containsKey(address) ? ownSecrets.get(address) : credentials;
        }

        boolean isLimitedToGroups() {
            return credentials instanceof ClusterTls tls && tls.role().isLimited();
        }
    }

    AdminConnection(Address address, Settings settings) {
        this.address = address;
        this.settings = settings;
        this.channel = AdminPeers.channelTo(address.host(), address.port(), settings.credentialsFor(address))
                .addTransportFilter(handshake)
                .build();
    }

    /**
     * Why the node cannot be asked; empty if it lives. The kernel accepts connections even for a stopped process, but only a live one reacts when
     * they close. Unlike a timed handshake, this does not count the start of our own JVM against the node.
     */
    static Optional<String> probe(Address address, Duration timeout) {
        String message = address + " cannot be reached";
        int millis = (int) Math.min(timeout.toMillis(), Integer.MAX_VALUE);
        InetAddress[] hosts;
        try {
            hosts = InetAddress.getAllByName(address.host());
        } catch (UnknownHostException e) {
            return Optional.of(message);
        }
        for (InetAddress host : hosts) {
            Socket socket = new Socket();
            try (socket) {
                socket.connect(new InetSocketAddress(host, address.port()), millis);
                socket.setSoTimeout(millis);
                socket.shutdownOutput();
                var _ = socket.getInputStream().read();
                return Optional.empty();
            } catch (SocketTimeoutException e) {
                message = silent(address, timeout);
            } catch (IOException e) {
                if (socket.isConnected()) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(message);
    }

    /** Says that a probe got no answer. */
    static String silent(Address address, Duration timeout) {
        return address + " did not answer within " + timeout.toSeconds() + " s (--connect-timeout)";
    }

    AdminServiceBlockingStub stub() {
        return AdminServiceGrpc.newBlockingStub(ClientInterceptors.intercept(channel, this));
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        if (!method.isSafe()) {
            changesSent.incrementAndGet();
        }
        return next.newCall(method, options);
    }

    /** Whether it is certain that the attempt changed nothing. */
    boolean changedNothing(StatusRuntimeException failure) {
        return changesSent.get() == 0
                || (changesSent.get() == 1 && NOTHING_DONE.contains(ErrorDetails.reasonOf(failure)));
    }

    /**
     * Why a call failed.
     *
     * @param unusable whether no node's rpc port answered, so that asking the address again is pointless
     */
    record Failure(String message, boolean unusable) {}

    /** May make a further call, so the connection must still be open. */
    Failure examine(Status status) {
        if (isMissingMethod(status) && !isRpcPort()) {
            return new Failure(address + " is not an rpc port, and may be a raft port; " + GIVE_RPC_ADDRESS, true);
        }
        return new Failure(describe(status), !handshake.isCompleted());
    }

    private static boolean isMissingMethod(Status status) {
        return status.getCode() == Status.Code.UNIMPLEMENTED
                && String.valueOf(status.getDescription()).startsWith("Method not found");
    }

    /** The raft port speaks gRPC too. Only the rpc port has the health service. */
    private boolean isRpcPort() {
        try {
            var _ = HealthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(settings.timeout().toSeconds(), TimeUnit.SECONDS)
                    .check(HealthCheckRequest.getDefaultInstance());
            return true;
        } catch (StatusRuntimeException e) {
            return !isMissingMethod(e.getStatus());
        }
    }

    private String describe(Status status) {
        if (handshake.hasFailed(status)) {
            return settings.credentialsFor(address) instanceof ClusterTls
                    ? "no TLS connection to " + address + ": " + HandshakeTracker.tlsReason(status)
                    : address + " closed the connection; if it uses TLS, give --tls-directory or MUSTER_TLS_DIRECTORY,"
                            + " and if it is another port, " + GIVE_RPC_ADDRESS;
        }
        String detail = status.getDescription() == null
                ? status.getCode().name()
                : status.getDescription().lines().findFirst().orElse("");
        return switch (status.getCode()) {
            case DEADLINE_EXCEEDED ->
                address + " did not answer within " + settings.timeout().toSeconds() + " s";
            case UNAUTHENTICATED ->
                address + " wants the cluster's secret: --secret-file FILE or MUSTER_SECRET_FILE"
                        + (status.getDescription() == null ? "" : " (" + detail + ")");
            case UNAVAILABLE ->
                detail.startsWith("io exception")
                                || detail.startsWith("Keepalive failed")
                                || status.getDescription() == null
                        ? address + " cannot be reached"
                        : detail;
            case UNIMPLEMENTED ->
                isMissingMethod(status) ? address + " runs a version without this call; finish the upgrade" : detail;
            default -> detail;
        };
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
