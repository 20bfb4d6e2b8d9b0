package io.muster.rpc;

import com.google.protobuf.Empty;
import io.grpc.BindableService;
import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.util.MutableHandlerRegistry;
import io.muster.rpc.transport.ErrorDetails;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds services that are added while the server is listening. Until all are added, calls to missing ones get a retriable error. */
final class LateServiceRegistry extends HandlerRegistry {
    private static final String STARTING = "the node is starting";

    private final MutableHandlerRegistry added = new MutableHandlerRegistry();
    private volatile boolean complete;

    void add(BindableService service) {
        added.addService(service);
    }

    /** All services are there. */
    void complete() {
        complete = true;
    }

    /** Reflection lists these. */
    @Override
    public List<ServerServiceDefinition> getServices() {
        return added.getServices();
    }

    @Override
    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String methodName, @Nullable String authority) {
        ServerMethodDefinition<?, ?> method = added.lookupMethod(methodName, authority);
        return method != null || complete ? method : refusingMethod(methodName);
    }

    private static ServerMethodDefinition<Empty, Empty> refusingMethod(String methodName) {
        MethodDescriptor.Marshaller<Empty> unread = ProtoUtils.marshaller(Empty.getDefaultInstance());
        MethodDescriptor<Empty, Empty> descriptor = MethodDescriptor.newBuilder(unread, unread)
                .setType(MethodType.UNKNOWN)
                .setFullMethodName(methodName)
                .build();
        return ServerMethodDefinition.create(descriptor, (call, headers) -> {
            StatusRuntimeException starting =
                    ErrorDetails.error(Status.UNAVAILABLE.withDescription(STARTING), ErrorDetails.NODE_STARTING);
            call.close(starting.getStatus(), starting.getTrailers());
            return new ServerCall.Listener<>() {};
        });
    }
}
