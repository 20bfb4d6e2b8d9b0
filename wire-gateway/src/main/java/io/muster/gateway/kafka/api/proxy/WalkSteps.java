package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.message.KafkaFrames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;

/** Turns Kafka's schema of a response in the flexible encoding (KIP-482) into the steps of an {@link EndpointWalk}. */
final class WalkSteps {
    private static final Map<Type, Integer> FIXED_BYTES =
            Map.of(Type.BOOLEAN, 1, Type.INT8, 1, Type.INT16, 2, Type.INT32, 4, Type.INT64, 8, Type.UUID, 16);
    private static final Set<Type> WITH_LENGTH = Set.of(
            Type.COMPACT_STRING, Type.COMPACT_NULLABLE_STRING, Type.COMPACT_RECORDS, Type.COMPACT_NULLABLE_RECORDS);

    /** Compact lengths are stored plus one, so that 0 means null. */
    private static final int COMPACT = 1;

    private final List<Step> steps = new ArrayList<>();

    enum Kind {
        /** Skips as many bytes as the operand says. */
        FIXED,
        /** Reads a length, subtracts the operand, and skips that many bytes. */
        SIZED,
        /** Reads a count and subtracts the operand. */
        COUNT,
        /** Counts one element, or goes to the step that the operand names if none is left. */
        ELEMENT,
        /** Goes to the step that the operand names. */
        REPEAT,
        /** Reads the tag of a nested field. */
        TAG,
        /** Reads the tag of a field of the response itself. */
        OUTER_TAG
    }

    record Step(Kind kind, int operand) {}

    private WalkSteps() {}

    /**
     * The steps through a whole frame, from its length on.
     *
     * @throws IllegalArgumentException if the schema has a type that cannot be skipped
     */
    static List<Step> of(Schema response) {
        WalkSteps all = new WalkSteps();
        all.add(Kind.FIXED, KafkaFrames.RESPONSE_CORRELATION_ID_AT + Integer.BYTES);
        all.taggedFields(Kind.TAG);
        Arrays.stream(response.fields()).limit(response.numFields() - 1L).forEach(field -> all.value(field.def.type));
        all.taggedFields(Kind.OUTER_TAG);
        return List.copyOf(all.steps);
    }

    private void value(Type type) {
        Integer bytes = FIXED_BYTES.get(type);
        if (bytes != null) {
            add(Kind.FIXED, bytes);
        } else if (WITH_LENGTH.contains(type)) {
            add(Kind.SIZED, COMPACT);
        } else if (type instanceof TaggedFields) {
            taggedFields(Kind.TAG);
        } else if (type instanceof CompactArrayOf) {
            repeated(COMPACT, () -> value(type.arrayElementType().orElseThrow()));
        } else if (type instanceof Schema structure && !type.isNullable()) {
            Arrays.stream(structure.fields()).forEach(field -> value(field.def.type));
        } else {
            throw new IllegalArgumentException("a field of type " + type + " cannot be skipped");
        }
    }

    private void taggedFields(Kind tag) {
        repeated(0, () -> {
            add(tag, 0);
            add(Kind.SIZED, 0);
        });
    }

    private void repeated(int addedToCount, Runnable element) {
        add(Kind.COUNT, addedToCount);
        int start = steps.size();
        add(Kind.ELEMENT, 0);
        element.run();
        add(Kind.REPEAT, start);
        steps.set(start, new Step(Kind.ELEMENT, steps.size()));
    }

    private void add(Kind kind, int operand) {
        steps.add(new Step(kind, operand));
    }
}
