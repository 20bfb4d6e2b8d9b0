package io.muster.gateway.netty;

import io.muster.gateway.kafka.KafkaFrames;
import io.muster.gateway.kafka.api.ApiRegistry;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/** The size and memory limits for clients' requests and replies. */
record ClientFrames(ConnectionLimits limits, RequestMemory requests, ReplyMemory replies) {
    /** A bare token of an authentication may be empty. */
    private static final int LEAST_BYTES = 0;

    /** One client's replies may take this part of the memory for them. */
    private static final int REPLY_MEMORY_PARTS = 4;

    private static final Set<Short> GROUP_REQUESTS =
            ApiRegistry.groupRequests().stream().map(api -> api.id).collect(Collectors.toSet());

    KafkaFrameDecoder requestsOf(Channel client) {
        return new KafkaFrameDecoder(
                new FrameLimits(LEAST_BYTES, limits.requestBytes(), GROUP_REQUESTS, limits.groupRequestBytes()),
                requests.of(client));
    }

    /** A request without its length. Of a large Produce only the first piece, because nobody reads the records and joining copies them. */
    static ByteBuffer toParse(ByteBuf frame) {
        int start = frame.readerIndex() + KafkaFrames.LENGTH_BYTES;
        boolean records = frame instanceof TrackedBuf && frame.getShort(start) == ApiKeys.PRODUCE.id;
        return frame.nioBuffer(
                start, (records ? FrameMemory.SMALL_BYTES : frame.readableBytes()) - KafkaFrames.LENGTH_BYTES);
    }

    UntakenReplies repliesTo(Channel client) {
        return new UntakenReplies(client, replies, limits.replyMemoryBytes() / REPLY_MEMORY_PARTS);
    }
}
