package io.muster.gateway.message;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResultCollection;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopicCollection;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.types.CompactArrayOf;

/**
 * Decodes the responses that may list all topics or groups of a cluster. Kafka's readers let the list's hash table grow, which takes
 * cubic time for names that collide. Here it has its final size from the start.
 */
final class SizedResponses {
    private SizedResponses() {}

    /** Fills a new message of any API. Throws a {@link RuntimeException} for malformed bytes, as Kafka's readers do. */
    static void read(ApiMessage empty, short version, ByteBuffer body) {
        if (empty instanceof MetadataResponseData metadata) {
            var topics = readApart(metadata, version, "topics", MetadataResponseTopic::new, body);
            metadata.setTopics(new MetadataResponseTopicCollection(HashCollisions.roomFor(topics.size())));
            metadata.topics().addAll(topics);
        } else if (empty instanceof DeleteGroupsResponseData deletion) {
            var results = readApart(deletion, version, "results", DeletableGroupResult::new, body);
            deletion.setResults(new DeletableGroupResultCollection(HashCollisions.roomFor(results.size())));
            deletion.results().addAll(results);
        } else {
            empty.read(new ByteBufferAccessor(body), version);
        }
    }

    /** Fills the message as if one list were empty, and returns that list's elements. */
    private static <E> List<E> readApart(
            ApiMessage empty, short version, String list, BiFunction<Readable, Short, E> reader, ByteBuffer body) {
        MessageLayout layout = MessageLayout.of(empty.getClass(), version);
        ByteBuffer before = body.slice(body.position(), layout.bytesBefore(list, body));
        Readable readable = new ByteBufferAccessor(body.position(body.position() + before.remaining()));
        boolean isCompact = layout.schema().get(list).def.type instanceof CompactArrayOf;
        int count = isCompact ? readable.readUnsignedVarint() - 1 : readable.readInt();
        List<E> elements = new ArrayList<>();
        while (elements.size() < count) {
            elements.add(reader.apply(readable, version));
        }
        byte[] noElements = isCompact ? new byte[] {1} : new byte[Integer.BYTES];
        ByteBuffer others = ByteBuffer.allocate(before.remaining() + noElements.length + body.remaining());
        empty.read(
                new ByteBufferAccessor(
                        others.put(before).put(noElements).put(body).flip()),
                version);
        return elements;
    }
}
