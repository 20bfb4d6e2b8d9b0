package io.muster.rpc;

import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.CoordinatorServiceGrpc;
import io.muster.security.ClusterRole;
import io.muster.security.ClusterTls;
import io.muster.security.RefusedPeerLog;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allows a call only if the caller's certificate has the role that the method needs. A node forwards calls under its own certificate, so
 * the first node's check is the one that counts.
 */
final class RoleInterceptor implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(RoleInterceptor.class);

    /** A method that is not in here is for nodes only. */
    private static final Map<String, ClusterRole> REQUIRED_ROLES = requiredRoles();

    private final ClusterTls tls;
    private final RefusedPeerLog refusals = new RefusedPeerLog("a call is refused");

    RoleInterceptor(ClusterTls tls) {
        this.tls = tls;
    }

    static ClusterRole requiredRole(String fullMethodName) {
        return REQUIRED_ROLES.getOrDefault(fullMethodName, ClusterRole.NODE);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ClusterTls.Caller caller = tls.caller(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
                .orElse(null);
        if (caller == null) {
            String address = String.valueOf(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
            return refuse(call, address, "the certificate is not valid for any role of this cluster");
        }
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        ClusterRole required = requiredRole(method.getFullMethodName());
        if (!caller.role().includes(required)) {
            return refuse(
                    call,
                    caller.subject(),
                    "%s needs the role %s, but the certificate has the role %s"
                            .formatted(method.getBareMethodName(), required, caller.role()));
        }
        if (required == ClusterRole.OPERATE) {
            LOG.atInfo()
                    .addKeyValue("caller", caller.subject())
                    .addKeyValue("method", method.getBareMethodName())
                    .log("an admin call is admitted");
            return Contexts.interceptCall(Callers.contextOf(caller), call, headers, next);
        }
        return next.startCall(call, headers);
    }

    private <Q, A> ServerCall.Listener<Q> refuse(ServerCall<Q, A> call, String peer, String reason) {
        refusals.add(peer, reason);
        call.close(Status.PERMISSION_DENIED.withDescription(reason), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    /** Readers may call the admin methods that are declared free of side effects, except for Backup. */
    private static Map<String, ClusterRole> requiredRoles() {
        Map<String, ClusterRole> roles = new HashMap<>();
        Stream.<MethodDescriptor<?, ?>>of(
                        HealthGrpc.getCheckMethod(),
                        HealthGrpc.getWatchMethod(),
                        ServerReflectionGrpc.getServerReflectionInfoMethod(),
                        io.grpc.reflection.v1alpha.ServerReflectionGrpc.getServerReflectionInfoMethod())
                .forEach(method -> roles.put(method.getFullMethodName(), ClusterRole.READ));
        for (MethodDescriptor<?, ?> method :
                AdminServiceGrpc.getServiceDescriptor().getMethods()) {
            roles.put(method.getFullMethodName(), method.isSafe() ? ClusterRole.READ : ClusterRole.OPERATE);
        }
        roles.put(AdminServiceGrpc.getBackupMethod().getFullMethodName(), ClusterRole.OPERATE);
        roles.put(CoordinatorServiceGrpc.getConnectMethod().getFullMethodName(), ClusterRole.GATEWAY);
        return roles;
    }
}
