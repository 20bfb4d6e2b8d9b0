package io.muster.gateway.message;

import io.muster.core.value.topic.TopicInfo;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;

/** Ids for the topics of an upstream that has none. KIP-848 assigns partitions by topic id (ADR 11). */
public final class TopicIds {
    private TopicIds() {}

    /** Upstream's id of an existing topic, or else one derived from its name. */
    public static Uuid of(MetadataResponseTopic topic) {
        if (!Uuid.ZERO_UUID.equals(topic.topicId())) {
            return topic.topicId();
        }
        UUID derived = TopicInfo.derivedId(topic.name());
        return new Uuid(derived.getMostSignificantBits(), derived.getLeastSignificantBits());
    }
}
