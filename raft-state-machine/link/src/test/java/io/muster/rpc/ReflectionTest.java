package io.muster.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire;
import io.muster.security.ClusterRole;
import io.muster.security.ClusterSecret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** What a tool without a proto file learns on the rpc port. Both versions of the service have the same messages. */
@ParameterizedClass
@ValueSource(strings = {"v1", "v1alpha"})
class ReflectionTest {
    private static final ClusterSecret SECRET = new ClusterSecret("known to this cluster only");

    /** What the command in docs/admin-api.md makes of that secret. */
    private static final String TOKEN = "a3b1dfedf31fbbd010b9d33e7e7d4e80913334d52efabf7de47d623473b1d561";

    private static final ServerReflectionRequest LIST =
            ServerReflectionRequest.newBuilder().setListServices("").build();

    private final MethodDescriptor<ServerReflectionRequest, ServerReflectionResponse> method;
    private RpcServer server;
    private ManagedChannel channel;

    ReflectionTest(String version) {
        method = ServerReflectionGrpc.getServerReflectionInfoMethod().toBuilder()
                .setFullMethodName("grpc.reflection." + version + ".ServerReflection/ServerReflectionInfo")
                .build();
    }

    @BeforeEach
    void start() throws IOException {
        server = new RpcServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), SECRET, List.of());
        channel = Grpc.newChannelBuilderForAddress("127.0.0.1", server.port(), InsecureChannelCredentials.create())
                .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.close();
    }

    @Test
    void adminService_thatIsAddedToARunningServer_isListedAndDescribed() {
        assertThat(services()).doesNotContain(AdminServiceGrpc.SERVICE_NAME);

        server.add(new AdminServiceGrpc.AdminServiceImplBase() {});

        assertThat(services()).contains(AdminServiceGrpc.SERVICE_NAME);
        ServerReflectionRequest describe = ServerReflectionRequest.newBuilder()
                .setFileContainingSymbol(AdminServiceGrpc.SERVICE_NAME)
                .build();
        assertThat(ask(withToken(), describe).getFileDescriptorResponse().getFileDescriptorProtoList())
                .containsExactly(AdminWire.getDescriptor().toProto().toByteString());
    }

    @Test
    void reflection_needsTheSecretOrTheRoleRead() {
        assertThatThrownBy(() -> ask(channel, LIST)).hasMessageContaining("UNAUTHENTICATED");
        assertThat(RoleInterceptor.requiredRole(method.getFullMethodName())).isEqualTo(ClusterRole.READ);
    }

    private List<String> services() {
        return ask(withToken(), LIST).getListServicesResponse().getServiceList().stream()
                .map(ServiceResponse::getName)
                .toList();
    }

    private Channel withToken() {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("muster-token", Metadata.ASCII_STRING_MARSHALLER), TOKEN);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private ServerReflectionResponse ask(Channel through, ServerReflectionRequest request) {
        return ClientCalls.blockingUnaryCall(
                through, method, CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS), request);
    }
}
