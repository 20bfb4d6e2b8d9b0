package io.muster.rpc.transport;

import io.grpc.Metadata;

/** The headers that prove the cluster's secret: the caller's token and nonce, and the server's answer to the nonce. */
public final class RpcHeaders {
    public static final Metadata.Key<String> TOKEN = key("muster-token");
    public static final Metadata.Key<String> NONCE = key("muster-nonce");
    public static final Metadata.Key<String> ANSWER = key("muster-answer");

    private RpcHeaders() {}

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }
}
