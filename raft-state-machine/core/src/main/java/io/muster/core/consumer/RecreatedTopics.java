package io.muster.core.consumer;

import io.muster.core.collection.Partitions;
import io.muster.core.state.DeletedTopics;
import io.muster.core.state.DeletedTopics.Deleted;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.topic.TopicInfo;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Keeps a partition of a topic that was created again from others until its former owner has given up the deleted one. */
final class RecreatedTopics {
    private RecreatedTopics() {}

    /** Must come before the group's basis forgets the topics that are deleted. */
    static void noteDeletions(GroupDraft draft) {
        KnownTopics topics = KnownTopics.of(draft);
        DeletedTopics before = draft.memory().deletedTopics();
        Set<Deleted> noted = before.byName().values().stream()
                .flatMap(List::stream)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        List<Deleted> deleted = Stream.concat(
                        noted.stream().map(Deleted::topic), draft.group().topicBasis().values().stream())
                .flatMap(old -> ifDeleted(old, topics.find(old.name())).stream())
                .distinct()
                .toList();
        Map<String, List<Integer>> replaced = new TreeMap<>();
        deleted.stream()
                .filter(old -> !noted.contains(old))
                .flatMap(old -> topics.find(old.topic().name()).stream())
                .forEach(topic -> replaced.put(
                        topic.name(),
                        IntStream.range(0, topic.partitions()).boxed().toList()));
        SortedMap<String, List<Deleted>> byName = deleted.stream()
                .filter(old -> stillMatters(ConsumerGroup.of(draft), old))
                .collect(Collectors.groupingBy(
                        old -> old.topic().name(), TreeMap::new, Collectors.toUnmodifiableList()));
        long sinceMillis = replaced.isEmpty()
                ? before.uncheckedSinceMillis()
                : draft.clock().nowMillis();
        Partitions<String> unchecked = before.unchecked().plus(Partitions.copyOf(replaced));
        draft.remember(draft.memory().withDeletedTopics(new DeletedTopics(byName, unchecked, sinceMillis)));
    }

    private static boolean stillMatters(ConsumerGroup group, Deleted old) {
        return (!old.replaced() && group.consumes(old.topic().name()))
                || IntStream.range(0, old.topic().partitions())
                        .anyMatch(partition -> group.members()
                                .holder(old.topic().id(), partition)
                                .isPresent());
    }

    /** When brokers gain topic ids, the topics stay the same. */
    private static Optional<Deleted> ifDeleted(TopicInfo old, Optional<TopicInfo> now) {
        boolean isSame = now.filter(topic -> topic.id().equals(old.id()) || topic.hasDerivedId() || old.hasDerivedId())
                .isPresent();
        return isSame ? Optional.empty() : Optional.of(new Deleted(old, now.isPresent()));
    }

    /** Tests, by topic id and number, whether another member has a partition, or may read that of a deleted topic of the same name. */
    static BiPredicate<UUID, Integer> heldByOthers(GroupDraft draft, String memberId) {
        ConsumerMembers members = ConsumerGroup.of(draft).members();
        DeletedTopics deleted = draft.memory().deletedTopics();
        Map<UUID, String> names = NamedPartitions.topicNames(draft);
        return (id, partition) -> members.isHeldByOthers(id, partition, memberId)
                || deleted.hasReplaced(
                        names.getOrDefault(id, ""),
                        old -> members.holder(old, partition)
                                .filter(other -> !other.id().equals(memberId) && other.mayBeReading())
                                .isPresent());
    }
}
