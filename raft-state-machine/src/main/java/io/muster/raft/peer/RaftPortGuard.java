package io.muster.raft.peer;

import io.muster.security.ClusterCredentials;
import io.muster.security.ClusterRole;
import io.muster.security.ClusterSecret;
import io.muster.security.ClusterTls;
import io.muster.support.RepeatFilter;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets only this cluster's nodes speak to the Raft server. Ratis's admin service, by which anybody could take the cluster apart, is
 * closed to all: Muster asks its own server without a network in between.
 */
public final class RaftPortGuard implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(RaftPortGuard.class);
    private static final String RAFT_SERVICE = "ratis.grpc.RaftServerProtocolService";
    private static final Set<String> SERVICES =
            Set.of(RAFT_SERVICE, "ratis.grpc.RaftClientProtocolService", JoinMethods.SERVICE);

    private final @Nullable ClusterCredentials credentials;
    private final String nodeId;
    private final Supplier<String> incarnation;
    private final RepeatFilter refusals = new RepeatFilter();

    /**
     * @param credentials null if everybody who reaches the port may speak
     * @param incarnation of the cluster that this node belongs to; empty while it belongs to none
     */
    public RaftPortGuard(@Nullable ClusterCredentials credentials, String nodeId, Supplier<String> incarnation) {
        this.credentials = credentials;
        this.nodeId = nodeId;
        this.incarnation = incarnation;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String service = String.valueOf(call.getMethodDescriptor().getServiceName());
        if (credentials instanceof ClusterTls tls && !comesFromNode(call, tls)) {
            return refuse(call, Status.PERMISSION_DENIED, "without a node's certificate");
        }
        if (credentials instanceof ClusterSecret secret
                && !secret.accepts(ClusterSecret.Port.RAFT, headers.get(RaftCallHeaders.TOKEN))) {
            return refuse(call, Status.UNAUTHENTICATED, "without the cluster's secret");
        }
        if (!SERVICES.contains(service)) {
            return refuse(call, Status.PERMISSION_DENIED, "for " + service);
        }
        // The directory of nodes is how a node finds out that it no longer belongs here.
        boolean asksForNodes =
                call.getMethodDescriptor().getFullMethodName().equals(JoinMethods.NODES.getFullMethodName());
        Optional<String> mismatch = asksForNodes ? Optional.empty() : mismatch(service, headers);
        return mismatch.isPresent()
                ? refuse(call, Status.FAILED_PRECONDITION.withDescription(mismatch.get()), mismatch.get())
                : next.startCall(call, headers);
    }

    private static boolean comesFromNode(ServerCall<?, ?> call, ClusterTls tls) {
        return tls.caller(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
                .filter(caller -> caller.role() == ClusterRole.NODE)
                .isPresent();
    }

    /** The caller is authenticated, but it means no node, another node, or another cluster with the same credentials. */
    private Optional<String> mismatch(String service, Metadata headers) {
        String meant = headers.get(RaftCallHeaders.NODE);
        if (meant == null && service.equals(RAFT_SERVICE)) {
            return Optional.of(
                    "the caller names no node, so it runs a release of data format 1: stop it and upgrade it");
        }
        if (meant != null && !meant.equals(nodeId)) {
            return Optional.of("this is node " + nodeId + ", not " + meant + ": the addresses under nodes differ");
        }
        String theirs = headers.get(RaftCallHeaders.INCARNATION);
        String ours = incarnation.get();
        return theirs == null || theirs.isEmpty() || ours.isEmpty() || theirs.equals(ours)
                ? Optional.empty()
                : Optional.of("this node belongs to cluster incarnation " + ours + ", the caller to " + theirs);
    }

    private <Q, A> ServerCall.Listener<Q> refuse(ServerCall<Q, A> call, Status status, String reason) {
        if (refusals.isNew(reason)) {
            LOG.atWarn()
                    .addKeyValue("nodeId", nodeId)
                    .addKeyValue("reason", reason)
                    .log("a call is refused");
        }
        call.close(status, new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
