package io.muster.gateway.message;

import java.lang.reflect.Constructor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.apache.kafka.common.utils.internals.ImplicitLinkedHashCollection;

/**
 * Walks through a message along Kafka's schema without decoding it (ADR 11). A walk takes linear time, and allocates only for
 * keyed lists that are within the limit on elements.
 * It throws a {@link RuntimeException} for malformed bytes, as Kafka's readers do. Thread-safe.
 */
final class MessageLayout {
    // Estimates of the heap, in bytes.
    private static final int NUMBER_BYTES = 24;
    private static final int STRING_BYTES = 48;
    private static final int LIST_BYTES = 48;
    private static final int STRUCTURE_BYTES = 32;
    private static final int FIELD_BYTES = 8;
    private static final int TAGGED_FIELD_BYTES = 64;

    private static final Map<Type, Integer> FIXED_SIZES = fixedSizes();
    private static final Map<Type, ToIntFunction<ByteBuffer>> LENGTHS = lengths();

    private static final ClassValue<Map<Short, MessageLayout>> BY_VERSION = new ClassValue<>() {
        @Override
        protected Map<Short, MessageLayout> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private final Schema schema;
    private final short version;
    private final Map<Type, Constructor<?>> keyed;
    private final Part[] fields;

    /** Moves past one value, and adds what decoding it would cost. */
    private interface Part {
        void skip(ByteBuffer bytes, DecodeCost cost);
    }

    private MessageLayout(Class<?> type, short version) {
        this.schema = schemasOf(type).get(version);
        this.version = version;
        this.keyed = keyedElementsOf(type);
        this.fields = fieldsOf(schema);
    }

    /** @param version one that the message has */
    static MessageLayout of(Class<? extends Message> type, short version) {
        Map<Short, MessageLayout> known = BY_VERSION.get(type);
        MessageLayout layout = known.get(version);
        return layout != null ? layout : known.computeIfAbsent(version, same -> new MessageLayout(type, version));
    }

    Schema schema() {
        return schema;
    }

    /** Measures the message at the buffer's position, which is not moved. Stops once there are too many elements. */
    DecodeCost measure(ByteBuffer message) {
        DecodeCost counted = count(message);
        return keyed.isEmpty() || counted.hasTooManyElements() ? counted : walk(message, new DecodeCost(true));
    }

    /** Like {@link #measure}, for a message that is not decoded into Kafka's generated classes. */
    DecodeCost count(ByteBuffer message) {
        return walk(message, new DecodeCost(false));
    }

    private DecodeCost walk(ByteBuffer message, DecodeCost cost) {
        skip(fields, fields.length, message.duplicate(), cost);
        return cost;
    }

    /** The number of bytes from the buffer's position, which is not moved, to a field of the message itself. */
    int bytesBefore(String field, ByteBuffer message) {
        int count = Arrays.asList(schema.fields()).indexOf(schema.get(field));
        ByteBuffer bytes = message.slice();
        skip(fields, count, bytes, new DecodeCost(false));
        return bytes.position();
    }

    private static void skip(Part[] parts, int count, ByteBuffer bytes, DecodeCost cost) {
        for (int i = 0; i < count && !cost.hasTooManyElements(); i++) {
            parts[i].skip(bytes, cost);
        }
    }

    private Part[] fieldsOf(Schema structure) {
        return Arrays.stream(structure.fields())
                .map(field -> partOf(field.def.type))
                .toArray(Part[]::new);
    }

    private Part partOf(Type type) {
        Integer size = FIXED_SIZES.get(type);
        ToIntFunction<ByteBuffer> length = LENGTHS.get(type);
        if (size != null) {
            return (bytes, cost) -> advance(bytes, size);
        }
        if (length != null) {
            return (bytes, cost) -> {
                advance(bytes, Math.max(0, length.applyAsInt(bytes)));
                cost.addObjects(STRING_BYTES);
            };
        }
        if (type instanceof TaggedFields tagged) {
            return taggedFields(tagged);
        }
        return type instanceof Schema structure ? structure(structure) : list(type);
    }

    private Part structure(Schema structure) {
        Part[] parts = fieldsOf(structure);
        boolean nullable = structure.isNullable();
        return (bytes, cost) -> {
            if (!nullable || bytes.get() >= 0) {
                cost.addObjects(STRUCTURE_BYTES + (long) FIELD_BYTES * parts.length);
                skip(parts, parts.length, bytes, cost);
            }
        };
    }

    private Part list(Type type) {
        Type elementType = type.arrayElementType()
                .orElseThrow(() -> new IllegalArgumentException("a field of type " + type + " cannot be skipped"));
        Part element = partOf(elementType);
        ToIntFunction<ByteBuffer> length =
                type instanceof CompactArrayOf ? MessageLayout::compactLength : ByteBuffer::getInt;
        Constructor<?> keyedElement = keyed.get(elementType);
        int elementBytes = FIELD_BYTES + (FIXED_SIZES.containsKey(elementType) ? NUMBER_BYTES : 0);
        return (bytes, cost) -> {
            int count = Math.max(0, length.applyAsInt(bytes));
            cost.addElements(count);
            cost.addObjects(LIST_BYTES + (long) elementBytes * count);
            int start = bytes.position();
            for (int i = 0; i < count && !cost.hasTooManyElements(); i++) {
                element.skip(bytes, cost);
            }
            if (keyedElement != null && count > 1 && cost.wantsKeys()) {
                cost.addKeys(hashes(keyedElement, count, bytes.duplicate().position(start)));
            }
        };
    }

    /** Decodes the elements one by one. The lists within them were measured before. */
    private int[] hashes(Constructor<?> element, int count, ByteBuffer bytes) {
        ByteBufferAccessor readable = new ByteBufferAccessor(bytes);
        int[] hashes = new int[count];
        try {
            for (int i = 0; i < count; i++) {
                hashes[i] = element.newInstance(readable, version).hashCode();
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("an element cannot be read", e);
        }
        return hashes;
    }

    /** Kafka reads a field that it knows by its type, whatever size the field declares. */
    private Part taggedFields(TaggedFields type) {
        Map<Integer, Part> known = new HashMap<>();
        type.fields().forEach((tag, field) -> known.put(tag, partOf(field.type)));
        return (bytes, cost) -> {
            int count = Math.max(0, ByteUtils.readUnsignedVarint(bytes));
            cost.addElements(count);
            cost.addObjects((long) TAGGED_FIELD_BYTES * count);
            for (int i = 0; i < count && !cost.hasTooManyElements(); i++) {
                int tag = ByteUtils.readUnsignedVarint(bytes);
                int size = ByteUtils.readUnsignedVarint(bytes);
                Part field = known.isEmpty() ? null : known.get(tag);
                if (field == null) {
                    advance(bytes, size);
                } else {
                    field.skip(bytes, cost);
                }
            }
        };
    }

    private static void advance(ByteBuffer bytes, int size) {
        if (size < 0 || size > bytes.remaining()) {
            throw new IllegalArgumentException("a field of " + size + " bytes where " + bytes.remaining() + " remain");
        }
        bytes.position(bytes.position() + size);
    }

    private static int compactLength(ByteBuffer bytes) {
        return ByteUtils.readUnsignedVarint(bytes) - 1;
    }

    /** A schema does not say which lists are hash tables, but the generated classes do. OffsetDelete's answer has one for each list. */
    private static Map<Type, Constructor<?>> keyedElementsOf(Class<?> message) {
        Map<Type, Constructor<?>> elements = new HashMap<>();
        for (Class<?> nested : message.getDeclaredClasses()) {
            if (ImplicitLinkedHashCollection.Element.class.isAssignableFrom(nested)
                    || nested == OffsetDeleteRequestData.OffsetDeleteRequestPartition.class) {
                schemasOf(nested).stream()
                        .filter(Objects::nonNull)
                        .forEach(each -> elements.put(each, readerOf(nested)));
            }
        }
        return elements;
    }

    private static Constructor<?> readerOf(Class<?> generated) {
        try {
            return generated.getConstructor(Readable.class, short.class);
        } catch (NoSuchMethodException e) {
            throw new LinkageError(generated.getName() + " has no reader", e);
        }
    }

    /** By version; null for a version that was removed. */
    private static List<Schema> schemasOf(Class<?> generated) {
        try {
            return Arrays.asList((Schema[]) generated.getField("SCHEMAS").get(null));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(generated.getName() + " has no schemas", e);
        }
    }

    private static Map<Type, Integer> fixedSizes() {
        Map<Type, Integer> sizes = new HashMap<>();
        List.of(Type.BOOLEAN, Type.INT8).forEach(type -> sizes.put(type, Byte.BYTES));
        List.of(Type.INT16, Type.UINT16).forEach(type -> sizes.put(type, Short.BYTES));
        List.of(Type.INT32, Type.UNSIGNED_INT32).forEach(type -> sizes.put(type, Integer.BYTES));
        List.of(Type.INT64, Type.FLOAT64).forEach(type -> sizes.put(type, Long.BYTES));
        sizes.put(Type.UUID, 2 * Long.BYTES);
        return sizes;
    }

    /** How each type states its length; a negative one means null. */
    private static Map<Type, ToIntFunction<ByteBuffer>> lengths() {
        Map<Type, ToIntFunction<ByteBuffer>> lengths = new HashMap<>();
        List.of(Type.STRING, Type.NULLABLE_STRING).forEach(type -> lengths.put(type, ByteBuffer::getShort));
        List.of(Type.BYTES, Type.NULLABLE_BYTES, Type.RECORDS, Type.NULLABLE_RECORDS)
                .forEach(type -> lengths.put(type, ByteBuffer::getInt));
        List.of(
                        Type.COMPACT_STRING,
                        Type.COMPACT_NULLABLE_STRING,
                        Type.COMPACT_BYTES,
                        Type.COMPACT_NULLABLE_BYTES,
                        Type.COMPACT_RECORDS,
                        Type.COMPACT_NULLABLE_RECORDS)
                .forEach(type -> lengths.put(type, MessageLayout::compactLength));
        return lengths;
    }
}
