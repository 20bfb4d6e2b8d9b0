package io.muster.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ClientInterceptor;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.MetadataUtils;
import io.muster.cluster.ClusterIdentity;
import io.muster.codec.value.ValueCodec;
import io.muster.rpc.client.AdminPeers.Peer;
import io.muster.rpc.client.PeerGreetings;
import io.muster.rpc.client.PeerGreetings.Answer;
import io.muster.rpc.client.SecretClientInterceptor;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.PeerServiceGrpc;
import io.muster.rpc.proto.Wire;
import io.muster.rpc.transport.RpcHeaders;
import io.muster.security.ClusterSecret;
import io.muster.session.NodeIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node's rpc port, and what each caller may learn there. */
final class RpcSecretTest {
    private static final ClusterSecret SECRET = new ClusterSecret("known to this cluster only");
    private static final ClusterSecret OTHER = new ClusterSecret("known to another cluster");
    private static final ClusterIdentity CLUSTER = new ClusterIdentity("test", "", 1, List.of("a", "b"));
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private @Nullable RpcServer server;

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void withoutTheSecret_onlyHealthIsServed() throws IOException {
        start(SECRET, "");

        assertThat(refusal(new SecretClientInterceptor(null))).isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(refusal(new SecretClientInterceptor(OTHER))).isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(refusal(token("0".repeat(64)))).isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(refusal(token(SECRET.token(ClusterSecret.Port.RAFT)))).isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(greet(new SecretClientInterceptor(SECRET)).getNodeId()).isEqualTo("a");
        ManagedChannel channel = channel(new SecretClientInterceptor(null));
        assertThat(HealthGrpc.newBlockingStub(channel)
                        .check(HealthCheckRequest.getDefaultInstance())
                        .isInitialized())
                .isTrue();
        channel.shutdownNow();
    }

    @Test
    void refusal_saysNothingOfTheCluster() throws IOException {
        start(SECRET, "");

        assertThatThrownBy(() -> greet(new SecretClientInterceptor(null)))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        failure ->
                                assertThat(failure.getStatus().getDescription()).isNull());
    }

    @Test
    void nodeThatDoesNotProveTheSecret_isNotBelieved() throws IOException {
        start(null, "");

        assertThatThrownBy(() -> greet(new SecretClientInterceptor(SECRET)))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("does not prove");
    }

    @Test
    void greeting_reportsTheIncarnationAndAnEmptyDirectory() throws IOException {
        start(SECRET, "incarnation-1");

        assertThat(greetedBy(CLUSTER, "a"))
                .isEqualTo(new Answer.SameCluster("a", CLUSTER.of("incarnation-1"), true))
                .isInstanceOfSatisfying(
                        Answer.SameCluster.class,
                        met -> assertThat(met.cluster().incarnation()).isNotEmpty());
    }

    @Test
    void greeting_ofAnotherCluster_isRefused() throws IOException {
        start(SECRET, "incarnation-1");

        assertMismatch(greetedBy(CLUSTER.of("incarnation-2"), "a"), "incarnation-1 and not incarnation-2");
        assertMismatch(
                greetedBy(new ClusterIdentity("test", "", 3, List.of("a", "b")), "a"), "cluster.shards is 1 and not 3");
        assertMismatch(
                greetedBy(new ClusterIdentity("test", "", 1, List.of("b")), "a"), "the ids under nodes is [a, b]");
        assertMismatch(greetedBy(new ClusterIdentity("other", "", 1, List.of("a", "b")), "a"), "cluster.name is test");
        assertMismatch(greetedBy(CLUSTER, "b"), "node.id is a and not b");
    }

    @Test
    void callOfWhatIsNotServedYet_getsARetriableError() throws IOException {
        start(SECRET, "");

        assertThat(status(new SecretClientInterceptor(SECRET))).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(status(new SecretClientInterceptor(null))).isEqualTo(Status.Code.UNAUTHENTICATED);
    }

    /** How the node answers a request of its admin service, which it does not have here. */
    private Status.Code status(ClientInterceptor caller) {
        ManagedChannel channel = channel(caller);
        try {
            AdminWire.NodeState answer = AdminServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .nodeStatus(AdminWire.NodeStatusRequest.getDefaultInstance());
            return answer == null ? Status.Code.UNKNOWN : Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void greeting_whereNobodyListens_isSilence() throws IOException {
        start(SECRET, "");
        int port = port();
        stop();

        assertThat(greetings(CLUSTER, "a", port)).isInstanceOf(Answer.NoAnswer.class);
    }

    private static void assertMismatch(Answer answer, String reason) {
        assertThat(answer)
                .isInstanceOfSatisfying(
                        Answer.Mismatch.class,
                        mismatch -> assertThat(mismatch.reason()).contains(reason));
    }

    private void start(@Nullable ClusterSecret secret, String incarnation) throws IOException {
        NodeIdentity self = new NodeIdentity("a", CLUSTER, () -> incarnation, true);
        server = new RpcServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), secret, List.of(new PeerService(self)));
    }

    private int port() {
        if (server == null) {
            throw new IllegalStateException("not started");
        }
        return server.port();
    }

    private Answer greetedBy(ClusterIdentity theirs, String meant) {
        return greetings(theirs, meant, port());
    }

    private static Answer greetings(ClusterIdentity theirs, String meant, int port) {
        NodeIdentity caller = new NodeIdentity("b", theirs.of(""), theirs::incarnation, false);
        return new PeerGreetings(caller, List.of(new Peer(meant, "localhost", port)), SECRET)
                .greetAll(TIMEOUT)
                .get(0);
    }

    private Status.Code refusal(ClientInterceptor caller) {
        try {
            return greet(caller) == null ? Status.Code.UNKNOWN : Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    private Wire.Greeting greet(ClientInterceptor caller) {
        ManagedChannel channel = channel(caller);
        try {
            return PeerServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .greet(Wire.Greeting.newBuilder()
                            .setNodeId("b")
                            .setCluster(ValueCodec.encode(CLUSTER))
                            .build());
        } finally {
            channel.shutdownNow();
        }
    }

    private ManagedChannel channel(ClientInterceptor caller) {
        return Grpc.newChannelBuilderForAddress("localhost", port(), InsecureChannelCredentials.create())
                .intercept(caller)
                .build();
    }

    private static ClientInterceptor token(String token) {
        Metadata headers = new Metadata();
        headers.put(RpcHeaders.TOKEN, token);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }
}
