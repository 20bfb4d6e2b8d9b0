package io.muster.core.state;

import io.muster.core.value.topic.TopicInfo;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The deleted topics of which consumers have yet to give up partitions. Clients read and commit by name, so such a member also uses the
 * topic that is created in its place.
 */
public record DeletedTopics(SortedMap<String, List<Deleted>> byName) {
    public static final DeletedTopics NONE = new DeletedTopics(Collections.emptySortedMap());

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
