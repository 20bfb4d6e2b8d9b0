package io.muster.rpc;

import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.muster.rpc.proto.AdminWire;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Nodes that read at most feature level 4 mark forwarded calls in fields that admin.proto now reserves. This class reads and writes those
 * fields, and can go once no such node has to run mixed.
 */
final class Level4Forwarding {
    private static final int NO_FIELD = 0;
    private static final Map<Class<?>, FieldNumbers> FIELDS = Map.of(
            AdminWire.TransferLeadershipRequest.class,
            new FieldNumbers(3, NO_FIELD),
            AdminWire.RaiseFeatureLevelRequest.class,
            new FieldNumbers(2, 3),
            AdminWire.ListGroupsRequest.class,
            new FieldNumbers(1, 2),
            AdminWire.GroupRequest.class,
            new FieldNumbers(2, NO_FIELD),
            AdminWire.RemoveMemberRequest.class,
            new FieldNumbers(4, NO_FIELD));

    private record FieldNumbers(int forwarded, int shard) {}

    private Level4Forwarding() {}

    /** Empty unless the request is marked; 0 for requests whose shard follows from their other fields. */
    static OptionalInt shardOf(Message request) {
        FieldNumbers fields = FIELDS.get(request.getClass());
        return fields == null || read(request, fields.forwarded()) == 0
                ? OptionalInt.empty()
                : OptionalInt.of(read(request, fields.shard()));
    }

    @SuppressWarnings("unchecked") // a builder builds what it was made from
    static <Q extends Message> Q marked(Q request, int shard) {
        FieldNumbers fields = FIELDS.get(request.getClass());
        if (fields == null) {
            return request;
        }
        UnknownFieldSet.Builder marks =
                UnknownFieldSet.newBuilder(request.getUnknownFields()).mergeVarintField(fields.forwarded(), 1);
        if (fields.shard() != NO_FIELD) {
            marks.mergeVarintField(fields.shard(), shard);
        }
        return (Q) request.toBuilder().setUnknownFields(marks.build()).build();
    }

    private static int read(Message request, int field) {
        List<Long> values = request.getUnknownFields().getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.get(values.size() - 1).intValue();
    }
}
