package io.muster.core.value.topic;

import io.muster.core.collection.PersistentMap;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What is known of the brokers' topics. A legal name without an entry is unknown, which is never the same as absent. An
 * illegal name is always absent.
 *
 * @param topics topics by name
 * @param watchIsFull whether the shard's groups name more topics than {@code ClientLimit.WATCHED_TOPICS}
 */
public record TopicCatalogue(PersistentMap<String, Knowledge> topics, boolean watchIsFull) {
    /** What is known of one topic name. */
    public sealed interface Knowledge {}

    /** The topic exists. */
    public record Present(TopicInfo topic) implements Knowledge {}

    /** The topic does not exist. */
    public record Absent() implements Knowledge {}

    /** The topic is no longer watched. Only its name and id are still used. */
    public record Former(TopicInfo topic) implements Knowledge {}

    public static final TopicCatalogue EMPTY = new TopicCatalogue(PersistentMap.empty(), false);

    public TopicCatalogue(Map<String, Knowledge> topics) {
        this(EMPTY.with(topics).topics, false);
    }

    public boolean knows(String name) {
        Optional<Knowledge> knowledge = topics.find(name);
        return knowledge.isPresent() ? !(knowledge.get() instanceof Former) : !TopicInfo.isLegalName(name);
    }

    /** The topic of this name, or empty if it is absent or unknown. */
    public Optional<TopicInfo> find(String name) {
        return topics.find(name).orElse(null) instanceof Present present
                ? Optional.of(present.topic())
                : Optional.empty();
    }

    /** The names of those of these topics that are known, or were before they ceased to be watched. */
    public SortedMap<UUID, String> namesOf(Set<UUID> ids) {
        TreeMap<UUID, String> names = new TreeMap<>();
        topics.forEach((name, knowledge) -> {
            if (knowledge instanceof Present present
                    && ids.contains(present.topic().id())) {
                names.put(present.topic().id(), name);
            } else if (knowledge instanceof Former former
                    && ids.contains(former.topic().id())) {
                names.put(former.topic().id(), name);
            }
        });
        return names;
    }

    /** A catalogue in which these topics are unknown. */
    public TopicCatalogue forgetting(Collection<String> names) {
        PersistentMap<String, Knowledge> next = topics;
        for (String name : names) {
            Knowledge knowledge = next.find(name).orElse(null);
            if (knowledge instanceof Present present) {
                next = next.with(name, new Former(present.topic()));
            } else if (knowledge instanceof Absent) {
                next = next.without(name);
            }
        }
        return names.isEmpty() ? this : new TopicCatalogue(next, watchIsFull);
    }

    /** A catalogue in which {@code updates} replace what was known before. */
    public TopicCatalogue with(Map<String, Knowledge> updates) {
        return updates.isEmpty()
                ? this
                : new TopicCatalogue(
                        topics.changed(
                                updates.keySet().stream().sorted().toList(), (name, before) -> updates.get(name)),
                        watchIsFull);
    }

    public TopicCatalogue withWatchFull(boolean full) {
        return full == watchIsFull ? this : new TopicCatalogue(topics, full);
    }
}
