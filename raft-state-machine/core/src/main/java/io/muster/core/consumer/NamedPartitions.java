package io.muster.core.consumer;

import io.muster.core.collection.Partitions;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.topic.TopicInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;

/** Translates partitions between topic ids and the form of {@link io.muster.core.value.assignment.MemberAssignments}. */
record NamedPartitions(Map<String, TopicInfo> basis, Map<UUID, String> names) {
    private static final CachedDerivation<Map<String, TopicInfo>, Map<UUID, String>> NAMES =
            new CachedDerivation<>((draft, basis) -> of(draft.group()).names);

    static NamedPartitions of(Group group) {
        Map<UUID, String> names = new HashMap<>();
        group.topicBasis().values().forEach(topic -> names.put(topic.id(), topic.name()));
        return new NamedPartitions(group.topicBasis(), names);
    }

    static NamedPartitions of(GroupDraft draft) {
        return new NamedPartitions(draft.group().topicBasis(), topicNames(draft));
    }

    /** The names of the topics in the group's basis, by id. */
    static Map<UUID, String> topicNames(GroupDraft draft) {
        return NAMES.of(draft, draft.group().topicBasis());
    }

    TaskAssignment named(Partitions<UUID> partitions) {
        Map<String, SortedSet<Integer>> byName = new TreeMap<>();
        partitions.byKey().forEach((id, numbers) -> byName.put(names.getOrDefault(id, id.toString()), numbers));
        return new TaskAssignment(Partitions.copyOf(byName), Partitions.none(), Partitions.none());
    }

    /** All topics of the share must be in the basis. */
    Partitions<UUID> byId(TaskAssignment share) {
        Map<UUID, SortedSet<Integer>> byId = new TreeMap<>();
        share.active()
                .byKey()
                .forEach((name, numbers) ->
                        byId.put(Objects.requireNonNull(basis.get(name)).id(), numbers));
        return Partitions.copyOf(byId);
    }
}
