package io.muster.gateway.message;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * The first fields of a message, decoded without the large list that follows them.
 *
 * @param fields has default values from that list on
 * @param size the number of bytes that were decoded
 * @param defaultsSize the number of bytes that the default values take
 */
public record MessageHead<M extends ApiMessage>(M fields, short version, int size, int defaultsSize) {
    /**
     * Decodes the fields before one. Throws a {@link RuntimeException} for malformed bytes, as Kafka's readers do.
     *
     * @param empty a new message, which is filled
     * @param firstUnread the field's name in Kafka's schema
     * @param message its position is not moved
     */
    public static <M extends ApiMessage> MessageHead<M> read(
            M empty, short version, String firstUnread, ByteBuffer message) {
        MessageLayout layout = MessageLayout.of(empty.getClass(), version);
        int size = layout.bytesBefore(firstUnread, message);
        ByteBuffer defaults = bytesOf(empty, version);
        defaults.position(layout.bytesBefore(firstUnread, defaults));
        int defaultsSize = defaults.remaining();
        ByteBuffer shortened = ByteBuffer.allocate(size + defaultsSize)
                .put(message.slice(message.position(), size))
                .put(defaults);
        empty.read(new ByteBufferAccessor(shortened.flip()), version);
        return new MessageHead<>(empty, version, size, defaultsSize);
    }

    /** The fields as they are now, followed by the unread rest of the message that they came from. The result can only be written. */
    public ApiMessage withRestOf(ByteBuffer message) {
        ByteBuffer head = bytesOf(fields, version);
        head.limit(head.limit() - defaultsSize);
        ByteBuffer rest = message.slice(message.position() + size, message.remaining() - size);
        ByteBuffer whole = ByteBuffer.allocate(head.remaining() + rest.remaining());
        return new Encoded(fields.apiKey(), version, whole.put(head).put(rest).flip());
    }

    private static ByteBuffer bytesOf(Message message, short version) {
        return MessageUtil.toByteBufferAccessor(message, version).buffer();
    }

    /** A message that is already encoded in one version. */
    private record Encoded(short apiKey, short version, ByteBuffer bytes) implements ApiMessage {
        @Override
        public short lowestSupportedVersion() {
            return version;
        }

        @Override
        public short highestSupportedVersion() {
            return version;
        }

        @Override
        public void addSize(MessageSizeAccumulator size, ObjectSerializationCache cache, short asked) {
            size.addBytes(bytes.remaining());
        }

        @Override
        public void write(Writable writable, ObjectSerializationCache cache, short asked) {
            writable.writeByteBuffer(bytes.duplicate());
        }

        @Override
        public void read(Readable readable, short asked) {
            throw new UnsupportedOperationException("an encoded message cannot be changed");
        }

        @Override
        public List<RawTaggedField> unknownTaggedFields() {
            return List.of();
        }

        @Override
        public Message duplicate() {
            return this;
        }
    }
}
