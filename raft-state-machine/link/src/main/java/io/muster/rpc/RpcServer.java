package io.muster.rpc;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerInterceptor;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.muster.core.limit.MessageSizeLimits;
import io.muster.rpc.proto.CoordinatorServiceGrpc;
import io.muster.rpc.transport.RpcLoop;
import io.muster.security.ClusterCredentials;
import io.muster.security.ClusterSecret;
import io.muster.security.ClusterTls;
import io.muster.support.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The gRPC server of a node: its services, health and reflection on one port. */
public final class RpcServer implements AutoCloseable {
    private static final int THREADS = 4;
    private static final long CLOSE_TIMEOUT_MILLIS = 2_000;

    private final RpcLoop loop = new RpcLoop("rpc-io");
    private final ExecutorService threads = DaemonThreads.pool("rpc", THREADS);
    private final HealthStatusManager health = new HealthStatusManager();
    private final LateServiceRegistry lateServices = new LateServiceRegistry();
    private final Server server;

    /** Listens for everybody on this machine; for tests. */
    public RpcServer(int port, List<BindableService> services) throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), null, services);
    }

    /**
     * Starts to listen.
     *
     * @param credentials what callers have to prove; null if everybody who reaches the port is served
     * @param services served from the start; {@link #add} brings more
     * @throws IOException if the address cannot be bound
     */
    public RpcServer(
            InetSocketAddress address, @Nullable ClusterCredentials credentials, List<BindableService> services)
            throws IOException {

        var builder = loop.serverAt(address, credentials)
                .executor(threads)
                .callExecutor(RpcServer::executorOf)
                .fallbackHandlerRegistry(lateServices)
                .maxInboundMessageSize(MessageSizeLimits.DEFAULT.messageBytes())
                .keepAliveTime(2, TimeUnit.SECONDS)
                .keepAliveTimeout(3, TimeUnit.SECONDS)
                .permitKeepAliveTime(500, TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addService(health.getHealthService())
                .addService(ProtoReflectionServiceV1.newInstance())
                .addService(reflectionV1Alpha());
        if (credentials != null) {
            builder.intercept(authInterceptor(credentials));
        }
        services.forEach(builder::addService);
        try {
            this.server = builder.build().start();
        } catch (IOException e) {
            threads.shutdown();
            loop.close();
            throw e;
        }
    }

    @SuppressWarnings("deprecation") // many tools know no later version
    private static BindableService reflectionV1Alpha() {
        return io.grpc.protobuf.services.ProtoReflectionService.newInstance();
    }

    private static ServerInterceptor authInterceptor(ClusterCredentials credentials) {
        return credentials instanceof ClusterTls tls
                ? new RoleInterceptor(tls)
                : new SecretServerInterceptor((ClusterSecret) credentials);
    }

    /** Adds a service. Until {@link #setServing}, calls to missing services fail with NODE_STARTING. */
    public void add(BindableService service) {
        lateServices.add(service);
    }

    /** The thread of the connections, for what is to be sent on them. */
    public Executor loop() {
        return loop;
    }

    /** The port that it listens on; of use when it was asked for port 0. */
    public int port() {
        return server.getPort();
    }

    /** What the health service answers from now on. */
    public void setServing(boolean serving) {
        if (serving) {
            lateServices.complete();
        }
        health.setStatus(
                HealthStatusManager.SERVICE_NAME_ALL_SERVICES,
                serving ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
    }

    @Override
    public void close() {
        health.enterTerminalState();
        server.shutdown();
        try {
            if (!server.awaitTermination(CLOSE_TIMEOUT_MILLIS / 4, TimeUnit.MILLISECONDS)) {
                server.shutdownNow();
                server.awaitTermination(CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        threads.shutdown();
        loop.close();
    }

    /** Gateway streams never block, so they are handled on the thread that reads them. */
    private static @Nullable Executor executorOf(ServerCall<?, ?> call, Metadata headers) {
        String connect = CoordinatorServiceGrpc.getConnectMethod().getFullMethodName();
        return call.getMethodDescriptor().getFullMethodName().equals(connect) ? Runnable::run : null;
    }
}
