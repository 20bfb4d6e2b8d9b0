package io.muster.rpc.transport;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.muster.security.ClusterCredentials;
import io.muster.security.ClusterTls;
import org.jspecify.annotations.Nullable;

/** Chooses the transport of the rpc port: mutual TLS if the cluster has certificates, otherwise plaintext. */
public final class RpcCredentials {
    private RpcCredentials() {}

    public static ChannelCredentials ofClient(@Nullable ClusterCredentials credentials) {
        return credentials instanceof ClusterTls tls
                ? TlsChannelCredentials.newBuilder()
                        .keyManager(tls.keyManager())
                        .trustManager(tls.trustManager())
                        .build()
                : InsecureChannelCredentials.create();
    }

    static ServerCredentials ofServer(@Nullable ClusterCredentials credentials) {
        return credentials instanceof ClusterTls tls
                ? TlsServerCredentials.newBuilder()
                        .keyManager(tls.keyManager())
                        .trustManager(tls.trustManager())
                        .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                        .build()
                : InsecureServerCredentials.create();
    }
}
