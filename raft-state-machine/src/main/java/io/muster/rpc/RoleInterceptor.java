package io.muster.rpc;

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
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allows a call only if the caller's certificate has the role that the method needs. A node forwards calls under its own certificate, so
 * the first node's check is the one that counts.
 */
final class RoleInterceptor implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(RoleInterceptor.class);

    /** A method that is not listed is for nodes only. */
    private static final Map<String, ClusterRole> REQUIRED_ROLES = Map.ofEntries(
            needs(HealthGrpc.getCheckMethod(), ClusterRole.READ),
            needs(HealthGrpc.getWatchMethod(), ClusterRole.READ),
            needs(ServerReflectionGrpc.getServerReflectionInfoMethod(), ClusterRole.READ),
            needs(io.grpc.reflection.v1alpha.ServerReflectionGrpc.getServerReflectionInfoMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getClusterStatusMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getNodeStatusMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getDiagnoseMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getNodeFactsMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getListGroupsMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getDescribeGroupMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getInspectGroupMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getGroupLagMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getWatchGroupMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getWatchClusterMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getGroupHistoryMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getExplainGroupMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getListRefusalsMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getWhatIfMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getFreezeGroupMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getThawGroupMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getListNodesMethod(), ClusterRole.READ),
            needs(AdminServiceGrpc.getAddNodeMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getRemoveNodeMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getReplaceNodeMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getTransferLeadershipMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getTakeSnapshotMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getBackupMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getRaiseFeatureLevelMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getDeleteGroupMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getReleaseGroupMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getResetTopologyMethod(), ClusterRole.OPERATE),
            needs(AdminServiceGrpc.getRemoveMemberMethod(), ClusterRole.OPERATE),
            needs(CoordinatorServiceGrpc.getConnectMethod(), ClusterRole.GATEWAY));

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
        }
        return next.startCall(call, headers);
    }

    private <Q, A> ServerCall.Listener<Q> refuse(ServerCall<Q, A> call, String peer, String reason) {
        refusals.add(peer, reason);
        call.close(Status.PERMISSION_DENIED.withDescription(reason), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private static Map.Entry<String, ClusterRole> needs(MethodDescriptor<?, ?> method, ClusterRole role) {
        return Map.entry(method.getFullMethodName(), role);
    }
}
