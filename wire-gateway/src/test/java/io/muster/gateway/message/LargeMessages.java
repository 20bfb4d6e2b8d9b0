package io.muster.gateway.message;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** Well-formed messages by Kafka's own schemas, in which one list or section of tagged fields is long. */
final class LargeMessages {
    private static final byte GROUP_RESOURCE = 32;
    private static final int FIRST_UNKNOWN_TAG = 100;

    /** Shared, so that a test allocates little beside what it measures. */
    private final ByteBuffer out = ByteBuffer.allocate(64 * 1024 * 1024);

    /** What the elements of the long list are called. The first one names the group that Muster owns. */
    enum Names {
        SAME,
        EMPTY,
        NUMBERED,
        /** All different, with one hash code. */
        COLLIDING;

        String of(int index) {
            return switch (this) {
                case SAME -> FuzzedGroups.OWNED;
                case EMPTY -> "";
                case NUMBERED -> "name-" + index;
                case COLLIDING -> {
                    StringBuilder name = new StringBuilder();
                    for (int bit = 0; bit < 19; bit++) {
                        name.append((index >> bit & 1) == 0 ? "Aa" : "BB");
                    }
                    yield name.toString();
                }
            };
        }
    }

    /**
     * @param path one of {@link #paths}
     * @param number the value of integer fields, such as a member's epoch
     */
    record Shape(String path, int count, Names names, int number) {}

    /** The lists and sections of tagged fields, at any depth. */
    static List<String> paths(Type type, String path) {
        List<String> all = new ArrayList<>();
        if (type instanceof Schema schema) {
            for (BoundField field : schema.fields()) {
                all.addAll(paths(field.def.type, path + "/" + field.def.name));
            }
        } else if (type instanceof TaggedFields || type.isArray()) {
            all.add(path);
            type.arrayElementType().ifPresent(element -> all.addAll(paths(element, path)));
        }
        return all;
    }

    /** A request without its length. */
    synchronized byte[] request(ApiKeys api, short version, Shape shape) {
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(api.id)
                .setRequestApiVersion(version)
                .setClientId("client");
        out.clear()
                .put(MessageUtil.toByteBufferAccessor(header, api.requestHeaderVersion(version))
                        .buffer());
        write(api.messageType.requestSchemas()[version], "", shape, 0);
        return Arrays.copyOf(out.array(), out.position());
    }

    /** A classic member's subscription or assignment, with its version. */
    synchronized byte[] embedded(Schema[] schemas, Shape shape) {
        out.clear().putShort((short) (schemas.length - 1));
        write(schemas[schemas.length - 1], "", shape, 0);
        return Arrays.copyOf(out.array(), out.position());
    }

    /** @param index of the element of the long list that this is part of */
    private void write(Type type, String path, Shape shape, int index) {
        if (type instanceof Schema schema) {
            if (schema.isNullable()) {
                out.put((byte) 1);
            }
            for (BoundField field : schema.fields()) {
                String inner = index == 0 ? path + "/" + field.def.name : field.def.name;
                write(field.def.type, inner, shape, index);
            }
        } else if (type instanceof TaggedFields) {
            int count = path.equals(shape.path()) ? shape.count() : 0;
            ByteUtils.writeUnsignedVarint(count, out);
            for (int i = 0; i < count; i++) {
                ByteUtils.writeUnsignedVarint(FIRST_UNKNOWN_TAG + i, out);
                out.put((byte) 0);
            }
        } else if (type.isArray()) {
            writeList(type, path, shape, index);
        } else {
            type.write(out, leaf(type, path, shape, index));
        }
    }

    private void writeList(Type type, String path, Shape shape, int index) {
        boolean isLong = path.equals(shape.path());
        int count = isLong ? shape.count() : shape.path().startsWith(path + "/") ? 1 : 0;
        if (type instanceof CompactArrayOf) {
            ByteUtils.writeUnsignedVarint(count + 1, out);
        } else {
            out.putInt(count);
        }
        for (int i = 0; i < count; i++) {
            write(type.arrayElementType().orElseThrow(), isLong ? "" : path, shape, isLong ? i : index);
        }
    }

    private static Object leaf(Type type, String path, Shape shape, int index) {
        int number = shape.number() + (shape.names() == Names.NUMBERED ? index : 0);
        String name = type.toString();
        if (name.endsWith("STRING")) {
            return index == 0 ? FuzzedGroups.OWNED : shape.names().of(index);
        }
        return switch (name) {
            case "BOOLEAN" -> false;
            case "INT8" -> path.endsWith("resource_type") ? GROUP_RESOURCE : (byte) 0;
            case "INT16" -> (short) number;
            case "UINT16", "INT32" -> number;
            case "INT64" -> (long) number;
            case "UUID" -> new Uuid(index + 1L, shape.names() == Names.COLLIDING ? index + 1L : 7);
            default -> ByteBuffer.allocate(0);
        };
    }
}
