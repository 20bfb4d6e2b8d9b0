package io.muster.core.state;

import io.muster.core.collection.Partitions;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.core.value.topic.TopicInfo;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * A group's view of the topics: the catalogue, falling back to the group's stored topic basis. A topic in neither is unknown, which is
 * not the same as absent. Racks fall back in the same way.
 */
public record KnownTopics(TopicCatalogue catalogue, SortedMap<String, TopicInfo> basis) {
    public static KnownTopics of(GroupDraft draft) {
        return of(draft.group(), draft.context());
    }

    public static KnownTopics of(Group group, DecisionContext context) {
        return new KnownTopics(context.topics(), group.topicBasis());
    }

    public Optional<TopicInfo> find(String name) {
        TopicInfo before = basis.get(name);
        if (!catalogue.knows(name)) {
            return Optional.ofNullable(before);
        }
        return catalogue.find(name).map(topic -> before == null ? topic : topic.orRacksOf(before));
    }

    /** The topic's partition count; 0 if it is absent or unknown. Cheaper than {@link #find}. */
    public int partitions(String name) {
        TopicInfo topic = catalogue.find(name).orElseGet(() -> catalogue.knows(name) ? null : basis.get(name));
        return topic == null ? 0 : topic.partitions();
    }

    public boolean isAbsent(String name) {
        return catalogue.find(name).isEmpty() && catalogue.knows(name);
    }

    public boolean isUnknown(String name) {
        return !catalogue.knows(name) && !basis.containsKey(name);
    }

    public TreeSet<String> unknownAmong(Collection<String> names) {
        TreeSet<String> unknown = new TreeSet<>(names);
        unknown.removeIf(name -> !isUnknown(name));
        return unknown;
    }

    /** The partitions by topic id, without those of topics that are absent or unknown. */
    public Partitions<UUID> byId(Partitions<String> partitions) {
        TreeMap<UUID, SortedSet<Integer>> byId = new TreeMap<>();
        partitions.byKey().forEach((name, numbers) -> find(name).ifPresent(topic -> byId.put(topic.id(), numbers)));
        return new Partitions<>(byId);
    }

    /** Those of the topics that exist, by name. */
    public SortedMap<String, TopicInfo> existing(Collection<String> names) {
        TreeMap<String, TopicInfo> found = new TreeMap<>();
        names.forEach(name -> find(name).ifPresent(topic -> found.put(name, topic)));
        return found;
    }
}
