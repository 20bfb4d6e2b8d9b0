package io.muster.core.message;

import io.muster.core.collection.Partitions;
import io.muster.core.value.topology.TopicQuestions;
import io.muster.core.value.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/**
 * What the core asks of the brokers about a group's topics. It travels in the response to a heartbeat, because some questions need the
 * member's own connection and permissions. The member's gateway asks, and submits the answer as a {@link GatewayReport}, which may be lost.
 */
public sealed interface BrokerQuestion {
    /** Whether it asks about nothing. */
    boolean isEmpty();

    /** Those that are not empty, in the same order. */
    static List<BrokerQuestion> nonEmpty(BrokerQuestion... questions) {
        List<BrokerQuestion> kept = new ArrayList<>();
        for (BrokerQuestion question : questions) {
            if (!question.isEmpty()) {
                kept.add(question);
            }
        }
        return List.copyOf(kept);
    }

    /** Answered with {@link ConsumerCommand.PatternsResolved} or {@link StreamsCommand.SourcePatternsResolved}. */
    record ResolvePatterns(SortedSet<String> patterns) implements BrokerQuestion {
        @Override
        public boolean isEmpty() {
            return patterns.isEmpty();
        }
    }

    /** Answered with {@link StreamsCommand.EndOffsetsRead}. */
    record ReadEndOffsets(Partitions<String> partitions) implements BrokerQuestion {
        @Override
        public boolean isEmpty() {
            return partitions.isEmpty();
        }
    }

    /** Counts the unread records of partitions that have lost their last reader; answered with {@link StreamsCommand.AbandonedTopicsCounted}. */
    record CountAbandoned(Partitions<String> partitions) implements BrokerQuestion {
        @Override
        public boolean isEmpty() {
            return partitions.isEmpty();
        }
    }

    /**
     * Answered with {@link StreamsCommand.InternalTopicsReported}.
     *
     * @param topics with their final partition counts
     */
    record CreateTopics(List<Topology.InternalTopic> topics) implements BrokerQuestion {
        @Override
        public boolean isEmpty() {
            return topics.isEmpty();
        }
    }

    /**
     * What the verdict on a version of the topology rests on; answered with {@link StreamsCommand.UnreadRecordsCounted}.
     *
     * @param partitions those whose unread records are counted
     */
    record CheckTopics(int version, long historySequence, Partitions<String> partitions, TopicQuestions questions)
            implements BrokerQuestion {
        @Override
        public boolean isEmpty() {
            return partitions.isEmpty() && questions.isEmpty();
        }
    }
}
