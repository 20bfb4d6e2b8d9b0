package io.muster.codec.value;

import io.muster.codec.proto.Values;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.CopartitionGroup;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Translates Streams topologies. */
public final class TopologyCodec {
    private TopologyCodec() {}

    public static Values.Topology encode(Topology topology) {
        return Values.Topology.newBuilder()
                .setEpoch(topology.epoch())
                .addAllSubtopologies(topology.subtopologies().stream()
                        .map(TopologyCodec::encode)
                        .toList())
                .build();
    }

    public static Topology decode(Values.Topology message) {
        return new Topology(
                message.getEpoch(),
                message.getSubtopologiesList().stream()
                        .map(TopologyCodec::decode)
                        .toList());
    }

    private static Values.Topology.Subtopology encode(Subtopology subtopology) {
        return Values.Topology.Subtopology.newBuilder()
                .setId(subtopology.id())
                .addAllSourceTopics(subtopology.sourceTopics())
                .addAllSourceTopicRegexes(subtopology.sourceTopicRegexes())
                .addAllStateChangelogTopics(encodeTopics(subtopology.stateChangelogTopics()))
                .addAllRepartitionSinkTopics(subtopology.repartitionSinkTopics())
                .addAllRepartitionSourceTopics(encodeTopics(subtopology.repartitionSourceTopics()))
                .addAllCopartitionGroups(subtopology.copartitionGroups().stream()
                        .map(TopologyCodec::encode)
                        .toList())
                .build();
    }

    private static Subtopology decode(Values.Topology.Subtopology message) {
        return new Subtopology(
                message.getId(),
                message.getSourceTopicsList(),
                message.getSourceTopicRegexesList(),
                decodeTopics(message.getStateChangelogTopicsList()),
                message.getRepartitionSinkTopicsList(),
                decodeTopics(message.getRepartitionSourceTopicsList()),
                message.getCopartitionGroupsList().stream()
                        .map(TopologyCodec::decode)
                        .toList());
    }

    public static CopartitionGroup decode(Values.Topology.CopartitionGroup group) {
        return new CopartitionGroup(
                group.getSourceTopicsList(), group.getSourceTopicRegexesList(), group.getRepartitionSourceTopicsList());
    }

    private static Values.Topology.CopartitionGroup encode(CopartitionGroup group) {
        return Values.Topology.CopartitionGroup.newBuilder()
                .addAllSourceTopics(group.sourceTopics())
                .addAllSourceTopicRegexes(group.sourceTopicRegexes())
                .addAllRepartitionSourceTopics(group.repartitionSourceTopics())
                .build();
    }

    public static List<Values.InternalTopic> encodeTopics(List<InternalTopic> topics) {
        return topics.stream()
                .map(topic -> Values.InternalTopic.newBuilder()
                        .setName(topic.name())
                        .setPartitions(topic.partitions())
                        .setReplicationFactor(topic.replicationFactor())
                        .addAllConfigs(ValueCodec.encodeEntries(topic.configs()))
                        .build())
                .toList();
    }

    public static List<InternalTopic> decodeTopics(List<Values.InternalTopic> messages) {
        return messages.stream()
                .map(message -> new InternalTopic(
                        message.getName(),
                        message.getPartitions(),
                        message.getReplicationFactor(),
                        ValueCodec.decodeEntries(message.getConfigsList())))
                .toList();
    }

    public static Values.TopicFacts encodeFacts(TopicFacts facts) {
        Values.TopicFacts.Builder message = Values.TopicFacts.newBuilder()
                .addAllEmpty(facts.empty())
                .addAllUnconsumed(facts.unconsumed())
                .setFingerprint(facts.fingerprint());
        facts.partitions()
                .forEach((topic, count) ->
                        message.addCountsBuilder().setTopic(topic).setPartitions(count));
        facts.creationError().ifPresent(message::setCreationError);
        return message.build();
    }

    public static TopicFacts decodeFacts(Values.TopicFacts message) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        message.getCountsList().forEach(count -> counts.put(count.getTopic(), count.getPartitions()));
        return new TopicFacts(
                counts,
                new TreeSet<>(message.getEmptyList()),
                new TreeSet<>(message.getUnconsumedList()),
                message.hasCreationError() ? Optional.of(message.getCreationError()) : Optional.empty(),
                message.getFingerprint());
    }
}
