package io.muster.gateway.frame;

import io.muster.core.limit.ClientLimit;
import io.muster.gateway.config.ConnectionLimits;
import io.muster.gateway.kafka.permissions.PermissionMemory;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.RequestBytes;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/** The size and memory limits for clients' requests, permissions and replies. */
public record ClientMemory(
        ConnectionLimits limits,
        RequestMemory requests,
        DecodedRequestMemory decoded,
        PermissionMemory permissions,
        ReplyMemory replies) {
    /** A bare token of an authentication may be empty. */
    private static final int MIN_BYTES = 0;

    /** One client's replies may take this part of the memory for them. */
    private static final int REPLY_MEMORY_PARTS = 4;

    /** The APIs with the smaller limit for group requests. JoinGroup and SyncGroup have it only if the group is Muster's. */
    private static final Set<Short> GROUP_REQUESTS = Stream.of(
                    ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                    ApiKeys.CONSUMER_GROUP_DESCRIBE,
                    ApiKeys.STREAMS_GROUP_HEARTBEAT,
                    ApiKeys.STREAMS_GROUP_DESCRIBE,
                    ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                    ApiKeys.LIST_GROUPS,
                    ApiKeys.DESCRIBE_GROUPS,
                    ApiKeys.DELETE_GROUPS,
                    ApiKeys.LEAVE_GROUP,
                    ApiKeys.HEARTBEAT,
                    ApiKeys.OFFSET_COMMIT,
                    ApiKeys.OFFSET_FETCH,
                    ApiKeys.OFFSET_DELETE,
                    ApiKeys.TXN_OFFSET_COMMIT,
                    ApiKeys.FIND_COORDINATOR,
                    ApiKeys.API_VERSIONS)
            .map(api -> api.id)
            .collect(Collectors.toSet());

    /** Before the login, a client gets no more memory than a broker gives it ({@code sasl.server.max.receive.size}). */
    public KafkaFrameDecoder requestsOf(Channel client, BooleanSupplier isLoggedIn) {
        FrameLimits usual =
                new FrameLimits(MIN_BYTES, limits.requestBytes(), GROUP_REQUESTS, limits.groupRequestBytes());
        FrameLimits beforeLogin = usual.atMost(ClientLimit.REQUEST_BYTES_BEFORE_LOGIN.max());
        return new KafkaFrameDecoder(() -> isLoggedIn.getAsBoolean() ? usual : beforeLogin, requests.of(client));
    }

    /** A request without its length. The pieces of a large one are joined only if it is decoded, because joining copies them. */
    public RequestBytes toParse(ByteBuf frame) {
        int start = frame.readerIndex() + KafkaFrames.LENGTH_BYTES;
        int size = frame.readableBytes() - KafkaFrames.LENGTH_BYTES;
        int headSize = frame instanceof TrackedBuf ? FrameMemory.SMALL_BYTES - KafkaFrames.LENGTH_BYTES : size;
        return new RequestBytes(
                frame.nioBuffer(start, headSize), size, limits.groupRequestBytes(), () -> frame.nioBuffer(start, size));
    }

    public UnreadReplies repliesTo(Channel client) {
        return new UnreadReplies(client, replies, limits.replyMemoryBytes() / REPLY_MEMORY_PARTS);
    }
}
