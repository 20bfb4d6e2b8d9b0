package io.muster.rpc;

import io.grpc.BindableService;
import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.util.MutableHandlerRegistry;
import io.muster.rpc.transport.ErrorDetails;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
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

    private static ServerMethodDefinition<byte[], byte[]> refusingMethod(String methodName) {
        MethodDescriptor<byte[], byte[]> descriptor = MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(MethodType.UNKNOWN)
                .setFullMethodName(methodName)
                .setRequestMarshaller(new RawMarshaller())
                .setResponseMarshaller(new RawMarshaller())
                .build();
        return ServerMethodDefinition.create(descriptor, (call, headers) -> {
            StatusRuntimeException starting =
                    ErrorDetails.error(Status.UNAVAILABLE.withDescription(STARTING), ErrorDetails.NODE_STARTING);
            call.close(starting.getStatus(), starting.getTrailers());
            return new ServerCall.Listener<>() {};
        });
    }

    private static final class RawMarshaller implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
