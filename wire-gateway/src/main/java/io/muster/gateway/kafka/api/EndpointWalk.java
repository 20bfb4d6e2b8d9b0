package io.muster.gateway.kafka.api;

import io.muster.gateway.kafka.FrameCursor;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;

/** Finds out whether a response names node endpoints (KIP-951) by skipping all fields before them. The steps follow Kafka's schema. */
final class EndpointWalk {
    private static final String ENDPOINTS = "node_endpoints";
    private static final Map<Type, Integer> FIXED_BYTES =
            Map.of(Type.BOOLEAN, 1, Type.INT8, 1, Type.INT16, 2, Type.INT32, 4, Type.INT64, 8, Type.UUID, 16);
    private static final Set<Type> WITH_LENGTH = Set.of(
            Type.COMPACT_STRING, Type.COMPACT_NULLABLE_STRING, Type.COMPACT_RECORDS, Type.COMPACT_NULLABLE_RECORDS);

    private final Consumer<FrameCursor> skipToEndpoints;
    private final boolean tagged;

    /** @throws IllegalArgumentException if the schema has a type that cannot be skipped */
    EndpointWalk(Schema response) {
        BoundField[] fields = response.fields();
        this.tagged = response.get(ENDPOINTS) == null;
        this.skipToEndpoints = skipAll(
                Arrays.stream(fields).limit(fields.length - 1L).takeWhile(field -> !field.def.name.equals(ENDPOINTS)));
    }

    /** @param response stands behind the correlation id */
    boolean mayNameEndpoints(FrameCursor response) {
        response.skipTaggedFields();
        skipToEndpoints.accept(response);
        return (tagged ? response.skipTaggedFields() : response.compactLength()) > 0;
    }

    private static Consumer<FrameCursor> skipAll(Stream<BoundField> fields) {
        List<Consumer<FrameCursor>> steps =
                fields.map(field -> skip(field.def.type)).toList();
        return cursor -> {
            for (int i = 0; i < steps.size(); i++) {
                steps.get(i).accept(cursor);
            }
        };
    }

    private static Consumer<FrameCursor> skip(Type type) {
        Integer bytes = FIXED_BYTES.get(type);
        if (bytes != null) {
            return cursor -> cursor.skip(bytes);
        }
        if (WITH_LENGTH.contains(type)) {
            return cursor -> cursor.skip(cursor.compactLength());
        }
        if (type instanceof TaggedFields) {
            return FrameCursor::skipTaggedFields;
        }
        if (type instanceof CompactArrayOf) {
            return skipArray(skip(type.arrayElementType().orElseThrow()));
        }
        if (type instanceof Schema structure && !type.isNullable()) {
            return skipAll(Arrays.stream(structure.fields()));
        }
        throw new IllegalArgumentException("a field of type " + type + " cannot be skipped");
    }

    private static Consumer<FrameCursor> skipArray(Consumer<FrameCursor> element) {
        return cursor -> {
            for (int left = cursor.compactLength(); left > 0; left--) {
                element.accept(cursor);
            }
        };
    }
}
