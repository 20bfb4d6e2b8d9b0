package io.muster.admin;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.muster.admin.nodes.NodeStatusCodec;
import io.muster.capacity.DiskState;
import io.muster.capacity.DiskWatch;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.transport.ErrorDetails;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Refuses admin calls while the coordinator is stopped. The reason is that of a node that is starting, on which clients
 * ask another node. The calls that only collect the status of all nodes go on, because all may be stopped.
 */
public record StoppedCoordinatorInterceptor(BooleanSupplier running, DiskWatch disk) implements ServerInterceptor {
    private static final Set<String> ALWAYS_SERVED = Set.of(
            AdminServiceGrpc.getClusterStatusMethod().getFullMethodName(),
            AdminServiceGrpc.getWatchClusterMethod().getFullMethodName(),
            AdminServiceGrpc.getDiagnoseMethod().getFullMethodName());

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (running.getAsBoolean()
                || ALWAYS_SERVED.contains(call.getMethodDescriptor().getFullMethodName())) {
            return next.startCall(call, headers);
        }
        String description = disk.reading().state() == DiskState.STOPPING
                ? "the coordinator is stopped: " + disk.stopReason()
                : "the coordinator is starting again after a full disk";
        StatusRuntimeException refusal = ErrorDetails.error(
                Status.UNAVAILABLE.withDescription(description),
                ErrorDetails.NODE_STARTING,
                NodeStatusCodec.encode(disk.reading()));
        call.close(refusal.getStatus(), refusal.getTrailers());
        return new ServerCall.Listener<>() {};
    }
}
