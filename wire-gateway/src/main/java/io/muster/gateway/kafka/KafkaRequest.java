package io.muster.gateway.kafka;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.jspecify.annotations.Nullable;

/** A request whose header was read. The body is valid while its frame is, and is read only when asked for. */
public final class KafkaRequest {
    private static final int BYTES_BEFORE_CLIENT_ID = 8;
    private static final long NO_DEADLINE = Long.MAX_VALUE;

    private final ApiKeys api;
    private final short version;
    private final int correlationId;
    private final @Nullable String clientId;
    private final ByteBuffer body;
    private final RequestBytes bytes;
    private final int headerSize;
    private final DecodeMemory memory;
    private final long deadlineNanos;
    private long decodedBytes;
    private @Nullable ApiMessage read;

    private KafkaRequest(
            ApiKeys api,
            short version,
            RequestHeaderData header,
            RequestBytes bytes,
            int headerSize,
            DecodeMemory memory,
            long deadlineNanos) {
        this.api = api;
        this.version = version;
        this.correlationId = header.correlationId();
        this.clientId = header.clientId();
        this.body = bytes.head();
        this.bytes = bytes;
        this.headerSize = headerSize;
        this.memory = memory;
        this.deadlineNanos = deadlineNanos;
    }

    /** Like {@link #parse(ByteBuffer, long)}, without a deadline. */
    public static KafkaRequest parse(ByteBuffer frame) throws MalformedRequestException {
        return parse(frame, NO_DEADLINE);
    }

    /** Like {@link #parse(RequestBytes, long, DecodeMemory)}, for a request in one piece and with no limit on memory. */
    public static KafkaRequest parse(ByteBuffer frame, long deadlineNanos) throws MalformedRequestException {
        return parse(RequestBytes.of(frame), deadlineNanos, DecodeMemory.UNLIMITED);
    }

    /**
     * Reads the header of a frame without its length. ApiVersions may have any version, since Kafka answers each.
     *
     * @param deadlineNanos see {@link #deadlineNanos()}
     * @throws MalformedRequestException for an unknown API, a version newer than is known, or a header that cannot be read
     */
    public static KafkaRequest parse(RequestBytes bytes, long deadlineNanos, DecodeMemory memory)
            throws MalformedRequestException {
        ByteBuffer frame = bytes.head();
        int start = frame.position();
        if (frame.remaining() < BYTES_BEFORE_CLIENT_ID) {
            throw new MalformedRequestException("a frame of " + frame.remaining() + " bytes");
        }
        short key = frame.getShort(frame.position());
        short version = frame.getShort(frame.position() + Short.BYTES);
        if (!ApiKeys.hasId(key)) {
            throw new MalformedRequestException("unknown API key " + key);
        }
        ApiKeys api = ApiKeys.forId(key);
        if (api != ApiKeys.API_VERSIONS && (version < 0 || version > api.latestVersion())) {
            throw new MalformedRequestException(api.name + " of version " + version);
        }
        try {
            RequestHeaderData header =
                    new RequestHeaderData(new ByteBufferAccessor(frame), api.requestHeaderVersion(version));
            return new KafkaRequest(api, version, header, bytes, frame.position() - start, memory, deadlineNanos);
        } catch (RuntimeException e) {
            throw new MalformedRequestException("the header of a request cannot be read", e);
        }
    }

    public ApiKeys api() {
        return api;
    }

    public short version() {
        return version;
    }

    /** The version of the answer: that of the request, but 0 where Kafka answers ApiVersions of an unknown version. */
    public short answerVersion() {
        return api.isVersionSupported(version) ? version : 0;
    }

    public int correlationId() {
        return correlationId;
    }

    public @Nullable String clientId() {
        return clientId;
    }

    /** Roughly when the client stops waiting, on the connection thread's clock. Set on arrival; it covers both queueing and retries. */
    public long deadlineNanos() {
        return deadlineNanos;
    }

    /** The unread body; its position is not moved. */
    public ByteBuffer bodyBytes() {
        return body.duplicate();
    }

    /**
     * Reads the body, once; bytes after it are ignored, as Kafka does. The message must not be changed.
     *
     * @throws MalformedRequestException if the version is too old or the body cannot be read
     */
    public <M extends ApiMessage> M body(Class<M> type) throws MalformedRequestException {
        if (read != null) {
            return type.cast(read);
        }
        if (!api.isVersionSupported(version)) {
            throw new MalformedRequestException(api.name + " of version " + version);
        }
        if (!memory.take(bytes.size(), DecodeMemory.Need.REQUIRED)) {
            throw new MalformedRequestException("there is no memory to decode " + api.name);
        }
        decodedBytes = bytes.size();
        try {
            ApiMessage message = api.messageType.newRequest();
            message.read(new ByteBufferAccessor(bytes.whole().get().position(headerSize)), version);
            read = message;
            return type.cast(message);
        } catch (RuntimeException e) {
            throw new MalformedRequestException(api.name + " of version " + version + " cannot be read", e);
        }
    }

    /** What decoding the body has taken from the connection's {@link DecodeMemory}. */
    public long decodedBytes() {
        return decodedBytes;
    }

    /** The body if it was parsed, even after its frame is released. */
    public Optional<ApiMessage> readBody() {
        return Optional.ofNullable(read);
    }
}
