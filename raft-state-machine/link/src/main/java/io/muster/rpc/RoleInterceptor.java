package io.muster.rpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.muster.core.limit.ClientText;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.CoordinatorServiceGrpc;
import io.muster.security.ClusterRole;
import io.muster.security.ClusterTls;
import io.muster.security.RefusedPeerLog;
import io.muster.support.Printable;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Allows a call only if the caller's certificate has the role that the method needs, and covers the group. A node forwards calls under its
 * own certificate, so the first node's check is the one that counts.
 */
final class RoleInterceptor implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(RoleInterceptor.class);
    private static final int MAX_TEXT_LENGTH = 300;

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
            return refuse(call, address, "the certificate has no valid role in this cluster");
        }
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        ClusterRole required = requiredRole(method.getFullMethodName());
        boolean limited = caller.role().isLimited();
        if (limited && LimitedAccess.of(method.getFullMethodName()) == LimitedAccess.REFUSED) {
            return refuse(
                    call,
                    caller.subject(),
                    method.getBareMethodName() + " concerns the whole cluster, but " + limitOf(caller));
        }
        if (!caller.role().withoutLimit().includes(required)) {
            return refuse(
                    call,
                    caller.subject(),
                    "%s needs the role %s, but the certificate has the role %s"
                            .formatted(method.getBareMethodName(), required, caller.role()));
        }
        return limited || required == ClusterRole.OPERATE
                ? new RequestCheck<>(
                        call, caller, Contexts.interceptCall(Callers.contextOf(caller), call, headers, next))
                : next.startCall(call, headers);
    }

    /** Refuses a request about a group that is not the caller's, and logs the changes that it admits. */
    private final class RequestCheck<Q> extends ForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private final ClusterTls.Caller caller;
        private ServerCall.Listener<Q> next;
        private boolean refused;

        RequestCheck(ServerCall<Q, ?> call, ClusterTls.Caller caller, ServerCall.Listener<Q> next) {
            this.call = call;
            this.caller = caller;
            this.next = next;
        }

        @Override
        protected ServerCall.Listener<Q> delegate() {
            return next;
        }

        @Override
        public void onMessage(Q request) {
            if (refused) {
                return;
            }
            MethodDescriptor<Q, ?> method = call.getMethodDescriptor();
            String groupId = groupIdOf(request);
            if (LimitedAccess.of(method.getFullMethodName()) == LimitedAccess.OWN_GROUP
                    && !caller.groups().covers(groupId)) {
                refused = true;
                next = refuse(
                        call,
                        caller.subject(),
                        method.getBareMethodName() + " is not allowed for this group, because " + limitOf(caller));
                return;
            }
            if (requiredRole(method.getFullMethodName()) == ClusterRole.OPERATE) {
                LoggingEventBuilder line = LOG.atInfo()
                        .addKeyValue("caller", caller.subject())
                        .addKeyValue("method", method.getBareMethodName());
                (groupId.isEmpty() ? line : line.addKeyValue("groupId", Printable.line(shortened(groupId))))
                        .log("an admin call is admitted");
            }
            next.onMessage(request);
        }
    }

    /** Empty if the request names no group. No limited certificate covers that id. */
    private static String groupIdOf(Object request) {
        if (request instanceof Message message) {
            FieldDescriptor field = message.getDescriptorForType().findFieldByName("group_id");
            return field == null ? "" : (String) message.getField(field);
        }
        return "";
    }

    private static String limitOf(ClusterTls.Caller caller) {
        return "the certificate is limited to " + shortened(caller.groups().toString());
    }

    /** A refusal travels in trailers, of which clients accept 8 kB. */
    private static String shortened(String text) {
        return ClientText.abbreviate(text, MAX_TEXT_LENGTH);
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
