package io.muster.admin.call;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Nodes that read at most feature level 4 mark a forwarded call in fields of its request. This class reads and writes those fields. */
final class Level4Forwarding {
    private static final String SHARD = "shard";

    private Level4Forwarding() {}

    /** Empty unless the request is marked; 0 for requests whose shard follows from their group. */
    static OptionalInt shardOf(Message request) {
        FieldDescriptor mark = markOf(request.getDescriptorForType());
        if (mark == null || !(Boolean) request.getField(mark)) {
            return OptionalInt.empty();
        }
        FieldDescriptor shard = request.getDescriptorForType().findFieldByName(SHARD);
        return OptionalInt.of(shard == null ? 0 : (Integer) request.getField(shard));
    }

    @SuppressWarnings("unchecked") // a builder builds what it was made from
    static <Q extends Message> Q marked(Q request, int shard) {
        FieldDescriptor mark = markOf(request.getDescriptorForType());
        if (mark == null) {
            return request;
        }
        Message.Builder marked = request.toBuilder().setField(mark, true);
        FieldDescriptor shardField = request.getDescriptorForType().findFieldByName(SHARD);
        if (shardField != null) {
            marked.setField(shardField, shard);
        }
        return (Q) marked.build();
    }

    private static @Nullable FieldDescriptor markOf(Descriptor request) {
        FieldDescriptor forwarded = request.findFieldByName("forwarded");
        return forwarded == null ? request.findFieldByName("local") : forwarded;
    }
}
