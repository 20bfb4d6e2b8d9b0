package io.muster.gateway.message;

import io.muster.core.value.topic.TopicInfo;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;

/** Converts topic ids, and derives them for an upstream that has none. KIP-848 assigns partitions by topic id (ADR 11). */
public final class TopicIds {
    private TopicIds() {}

    /** Upstream's id of an existing topic, or else one derived from its name. */
    public static Uuid of(MetadataResponseTopic topic) {
        if (!Uuid.ZERO_UUID.equals(topic.topicId())) {
            return topic.topicId();
        }
        return toKafka(TopicInfo.derivedId(topic.name()));
    }

    public static Uuid toKafka(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    public static UUID fromKafka(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
