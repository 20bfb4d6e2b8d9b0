package io.muster.core.state;

import io.muster.core.collection.Partitions;
import io.muster.core.value.topic.TopicInfo;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The deleted topics that consumers still hold, or still wait for. Clients read and commit by name, so a holder also uses the
 * topic that is created in its place.
 *
 * @param unchecked the partitions of such new topics whose committed offset may be the deleted topic's
 * @param uncheckedSinceMillis on the leader's monotonic clock
 */
public record DeletedTopics(
        SortedMap<String, List<Deleted>> byName, Partitions<String> unchecked, long uncheckedSinceMillis) {
    public static final DeletedTopics NONE = new DeletedTopics(Collections.emptySortedMap(), Partitions.none(), 0);

    public DeletedTopics {
        byName = Collections.unmodifiableSortedMap(new TreeMap<>(byName));
    }

    /** @param replaced whether another topic of its name exists */
    public record Deleted(TopicInfo topic, boolean replaced) {}

    /** Whether the topic of this name has replaced one whose id passes the test. */
    public boolean hasReplaced(String name, Predicate<UUID> test) {
        return byName.getOrDefault(name, List.of()).stream()
                .anyMatch(old -> old.replaced() && test.test(old.topic().id()));
    }
}
