package io.muster.gateway.coordinator;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Makes both directions of a stream look as if a newer release had written them. Every message within a frame gets an unknown field, and
 * every frame is followed by one of an unknown kind. A test turns a kind into an unknown one by clearing it.
 */
final class NewerRelease implements ServerInterceptor {
    private static final UnknownFieldSet UNKNOWN = UnknownFieldSet.newBuilder()
            .addField(
                    999,
                    UnknownFieldSet.Field.newBuilder()
                            .addLengthDelimited(ByteString.copyFromUtf8("from the future"))
                            .build())
            .build();

    final AtomicInteger streams = new AtomicInteger();
    volatile Consumer<Message.Builder> toNode = part -> {};
    volatile Consumer<Message.Builder> toGateway = part -> {};

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        streams.incrementAndGet();
        ServerCall<Q, A> sending = new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendMessage(A frame) {
                framesFor(frame, toGateway).forEach(super::sendMessage);
            }
        };
        return new SimpleForwardingServerCallListener<>(next.startCall(sending, headers)) {
            @Override
            public void onMessage(Q frame) {
                framesFor(frame, toNode).forEach(super::onMessage);
            }
        };
    }

    @SuppressWarnings("unchecked") // a builder builds its own type
    private static <T> List<T> framesFor(T frame, Consumer<Message.Builder> change) {
        Message known = (Message) frame;
        Message unknown = known.newBuilderForType().setUnknownFields(UNKNOWN).build();
        return List.of((T) rewritten(known, change), (T) unknown);
    }

    private static Message rewritten(Message message, Consumer<Message.Builder> change) {
        Message.Builder builder = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (value instanceof Message part) {
                builder.setField(field, rewritten(part, change));
            } else if (value instanceof List<?> parts && !field.isMapField()) {
                builder.setField(
                        field,
                        parts.stream()
                                .map(each -> each instanceof Message part ? rewritten(part, change) : each)
                                .toList());
            }
        });
        change.accept(builder);
        return builder.setUnknownFields(UNKNOWN).build();
    }
}
