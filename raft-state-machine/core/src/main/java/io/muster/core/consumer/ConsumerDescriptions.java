package io.muster.core.consumer;

import io.muster.core.message.ConsumerGroupRecord.MemberSet;
import io.muster.core.message.GroupDescription;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.core.value.topic.TopicInfo;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Describes consumer groups. */
final class ConsumerDescriptions {
    private ConsumerDescriptions() {}

    static GroupDescription describe(Group group, DecisionContext context) {
        ConsumerGroup consumers = ConsumerGroup.of(group);
        SortedMap<UUID, String> names = topicNames(group, context.topics());
        return new GroupDescription.Consumer(
                group.id(),
                consumers.state(),
                consumers.groupEpoch(),
                consumers.assignmentEpoch(),
                ConsumerTargetAssignments.assignorOf(consumers, context.config())
                        .name(),
                consumers.members().all().stream()
                        .map(member -> describe(member, names))
                        .toList(),
                names);
    }

    /** Includes unsubscribed topics that members are still revoking. Excludes deleted topics, whose partitions Kafka hides immediately. */
    private static SortedMap<UUID, String> topicNames(Group group, TopicCatalogue topics) {
        TreeMap<UUID, String> names = new TreeMap<>();
        group.topicBasis().values().stream()
                .filter(topic -> !isGone(topic, topics))
                .forEach(topic -> names.put(topic.id(), topic.name()));
        Set<UUID> others = new HashSet<>();
        for (ConsumerMember member : ConsumerGroup.of(group).members().all()) {
            others.addAll(member.held().byKey().keySet());
            others.addAll(member.target().byKey().keySet());
        }
        others.removeAll(names.keySet());
        if (!others.isEmpty()) {
            names.putAll(topics.namesOf(others));
        }
        return names;
    }

    private static boolean isGone(TopicInfo topic, TopicCatalogue topics) {
        return topics.knows(topic.name())
                && topics.find(topic.name())
                        .filter(known -> known.id().equals(topic.id()))
                        .isEmpty();
    }

    private static GroupDescription.DescribedConsumerMember describe(
            ConsumerMember member, SortedMap<UUID, String> names) {
        MemberSet profile = member.profile();
        return new GroupDescription.DescribedConsumerMember(
                member.identity(),
                profile.subscribedTopicNames(),
                profile.subscribedTopicRegex(),
                member.held().filter((topic, partition) -> names.containsKey(topic)),
                member.target().filter((topic, partition) -> names.containsKey(topic)),
                member.isClassic());
    }
}
