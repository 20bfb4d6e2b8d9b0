package io.muster.rpc.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.muster.rpc.transport.RpcHeaders;
import io.muster.security.ClusterCredentials;
import io.muster.security.ClusterSecret;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Proves the cluster's secret on each call, and rejects answers from a node that does not prove it back. */
public final class SecretClientInterceptor implements ClientInterceptor {
    private static final String NOT_PROVEN = "the node does not prove that it knows the cluster's secret";

    private final @Nullable ClusterCredentials credentials;

    /** @param credentials the cluster's; calls pass unchanged unless these are a secret */
    public SecretClientInterceptor(@Nullable ClusterCredentials credentials) {
        this.credentials = credentials;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        ClientCall<Q, A> call = next.newCall(method, options);
        return credentials instanceof ClusterSecret secret ? new AuthenticatedCall<>(call, secret) : call;
    }

    private static final class AuthenticatedCall<Q, A> extends SimpleForwardingClientCall<Q, A> {
        private final ClusterSecret secret;

        AuthenticatedCall(ClientCall<Q, A> call, ClusterSecret secret) {
            super(call);
            this.secret = secret;
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            String nonce = UUID.randomUUID().toString();
            headers.put(RpcHeaders.TOKEN, secret.token(ClusterSecret.Port.RPC));
            headers.put(RpcHeaders.NONCE, nonce);
            super.start(new VerifyingListener(listener, nonce), headers);
        }

        /** Passes nothing on before the node has answered the nonce. */
        private final class VerifyingListener extends SimpleForwardingClientCallListener<A> {
            private final String nonce;
            private boolean rejected;

            VerifyingListener(Listener<A> listener, String nonce) {
                super(listener);
                this.nonce = nonce;
            }

            @Override
            public void onHeaders(Metadata headers) {
                if (secret.acceptsAnswer(nonce, headers.get(RpcHeaders.ANSWER))) {
                    super.onHeaders(headers);
                } else {
                    rejected = true;
                    cancel(NOT_PROVEN, null);
                }
            }

            @Override
            public void onMessage(A message) {
                if (!rejected) {
                    super.onMessage(message);
                }
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                super.onClose(rejected ? Status.UNAUTHENTICATED.withDescription(NOT_PROVEN) : status, trailers);
            }
        }
    }
}
