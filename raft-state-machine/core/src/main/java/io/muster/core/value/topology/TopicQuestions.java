package io.muster.core.value.topology;

import io.muster.core.collection.Partitions;
import io.muster.core.value.topology.Topology.InternalTopic;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the verdict on a changed topology needs to know from the brokers. The answer is {@link TopicFacts}.
 *
 * @param toInspect all partitions of the topics whose offsets matter
 * @param toCreate the missing internal topics, whose creation is only validated
 */
public record TopicQuestions(Partitions<String> toInspect, List<InternalTopic> toCreate) {
    public static final TopicQuestions NONE = new TopicQuestions(Partitions.none(), List.of());

    public TopicQuestions {
        toCreate = List.copyOf(toCreate);
    }

    public boolean isEmpty() {
        return toInspect.isEmpty() && toCreate.isEmpty();
    }

    /** Tells apart two deploys of one version, such as one that corrects a topic config. It is the same in every JVM, and never 0. */
    public int fingerprint() {
        int hash = partitionCounts().hashCode();
        for (InternalTopic topic : toCreate) {
            hash = Objects.hash(hash, topic.partitions(), topic.replicationFactor(), topic.configs());
        }
        return hash == 0 ? 1 : hash;
    }

    SortedMap<String, Integer> partitionCounts() {
        SortedMap<String, Integer> counts = new TreeMap<>();
        toInspect.byKey().forEach((topic, numbers) -> counts.put(topic, numbers.size()));
        toCreate.forEach(topic -> counts.put(topic.name(), 0));
        return counts;
    }
}
