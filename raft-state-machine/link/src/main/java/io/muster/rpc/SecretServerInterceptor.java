package io.muster.rpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.muster.rpc.transport.RpcHeaders;
import io.muster.security.ClusterSecret;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts only callers that prove the cluster's secret, and proves it back to them. Health checks need no secret. */
final class SecretServerInterceptor implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(SecretServerInterceptor.class);
    private static final String HEALTH = "grpc.health.v1.Health";

    private final ClusterSecret secret;
    private final AtomicBoolean logged = new AtomicBoolean();

    SecretServerInterceptor(ClusterSecret secret) {
        this.secret = secret;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (HEALTH.equals(call.getMethodDescriptor().getServiceName())) {
            return next.startCall(call, headers);
        }
        if (!secret.accepts(ClusterSecret.Port.RPC, headers.get(RpcHeaders.TOKEN))) {
            if (!logged.getAndSet(true)) {
                LOG.atWarn()
                        .addKeyValue("method", call.getMethodDescriptor().getFullMethodName())
                        .log("calls without the cluster's secret are refused");
            }
            call.close(Status.UNAUTHENTICATED, new Metadata());
            return new ServerCall.Listener<>() {};
        }
        String nonce = headers.get(RpcHeaders.NONCE);
        return next.startCall(nonce == null ? call : answering(call, secret.answerTo(nonce)), headers);
    }

    private static <Q, A> ServerCall<Q, A> answering(ServerCall<Q, A> call, String answer) {
        return new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendHeaders(Metadata headers) {
                headers.put(RpcHeaders.ANSWER, answer);
                super.sendHeaders(headers);
            }
        };
    }
}
