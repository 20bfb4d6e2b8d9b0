package io.muster.core.consumer;

import io.muster.core.state.DeletedTopics;
import io.muster.core.state.DeletedTopics.Deleted;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.topic.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        ConsumerMembers members = ConsumerGroup.of(draft).members();
        Stream<TopicInfo> noted = draft.memory().deletedTopics().byName().values().stream()
                .flatMap(List::stream)
                .map(Deleted::topic);
        SortedMap<String, List<Deleted>> held = Stream.concat(noted, draft.group().topicBasis().values().stream())
                .flatMap(old -> ifDeleted(old, topics.find(old.name())).stream())
                .distinct()
                .filter(old -> IntStream.range(0, old.topic().partitions())
                        .anyMatch(partition ->
                                members.holder(old.topic().id(), partition).isPresent()))
                .collect(Collectors.groupingBy(
                        old -> old.topic().name(), TreeMap::new, Collectors.toUnmodifiableList()));
        draft.remember(draft.memory().withDeletedTopics(new DeletedTopics(held)));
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
