package io.muster.core.message;

import io.muster.core.value.Bytes;
import io.muster.core.value.topology.TopicFacts;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;

/** Commands that apply only to Streams groups. */
public sealed interface StreamsCommand extends Command
        permits StreamsHeartbeat,
                StreamsCommand.UnreadRecordsCounted,
                StreamsCommand.AbandonedTopicsCounted,
                StreamsCommand.UpdateTopologyDescription,
                StreamsCommand.InternalTopicsReported,
                StreamsCommand.SourcePatternsResolved,
                StreamsCommand.EndOffsetsRead {
    /**
     * A gateway's answer to {@link BrokerQuestion.CheckTopics}, whose version and history sequence it repeats.
     *
     * @param records -1 if they could not be counted
     */
    record UnreadRecordsCounted(String groupId, int version, long historySequence, long records, TopicFacts facts)
            implements StreamsCommand, GatewayReport {}

    /**
     * The unread records that a gateway found in repartition topics that have lost their last reader.
     *
     * @param records -1 if they could not be counted
     */
    record AbandonedTopicsCounted(String groupId, List<String> topics, long records)
            implements StreamsCommand, GatewayReport {
        public AbandonedTopicsCounted {
            topics = List.copyOf(topics);
        }
    }

    /**
     * The textual form of a topology that a Streams member pushes.
     *
     * @param description the Kafka serialization (version 0) of the request's description, kept as it is; empty if it describes
     *     nothing
     */
    record UpdateTopologyDescription(String groupId, String memberId, int topologyEpoch, Bytes description)
            implements StreamsCommand {}

    /**
     * The outcome of creating internal topics.
     *
     * @param failures message by topic name; empty if all were created or existed already
     * @param denied the topics that the client may not create; nothing was tried then
     */
    record InternalTopicsReported(String groupId, SortedMap<String, String> failures, SortedSet<String> denied)
            implements StreamsCommand, GatewayReport {
        public InternalTopicsReported(String groupId, SortedMap<String, String> failures) {
            this(groupId, failures, Collections.emptySortedSet());
        }

        /** Kafka's sentence in a member's status. */
        public static String describeDenied(Collection<String> topics) {
            return "Unauthorized to CREATE on topics " + String.join(", ", topics) + ".";
        }
    }

    /**
     * The topics that match the source patterns of a group's topologies, as a gateway resolved them on a member's connection.
     *
     * @param topics the names that match, by pattern
     */
    record SourcePatternsResolved(String groupId, SortedMap<String, SortedSet<String>> topics)
            implements StreamsCommand, GatewayReport {}

    /** The changelog end offsets that a gateway read. Unreadable partitions are omitted. */
    record EndOffsetsRead(String groupId, List<PartitionEnd> ends) implements StreamsCommand, GatewayReport {
        public EndOffsetsRead {
            ends = List.copyOf(ends);
        }
    }

    /** The offset after the last record of a partition. */
    record PartitionEnd(String topic, int partition, long offset) {}
}
