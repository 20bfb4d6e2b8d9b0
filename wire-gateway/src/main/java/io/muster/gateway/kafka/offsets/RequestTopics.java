package io.muster.gateway.kafka.offsets;

import io.muster.core.collection.SafeCopies;
import io.muster.core.message.CommitCommand.TopicPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * What the topics of one request are called here and upstream.
 *
 * @param byId whether the client names topics by id
 * @param translated whether upstream, which knows names only, gets the names of the ids
 * @param names of the ids that have one
 * @param rejected partitions that upstream refuses whoever the member is, so that the coordinator need not validate them
 */
record RequestTopics(boolean byId, boolean translated, Map<Uuid, String> names, Set<TopicPartition> rejected) {
    RequestTopics {
        names = SafeCopies.mapOf(names);
        rejected = SafeCopies.setOf(rejected);
    }

    boolean isKnown(Uuid id) {
        return !byId || names.containsKey(id);
    }

    String nameOf(Uuid id, String name) {
        return byId ? names.getOrDefault(id, "") : name;
    }

    /** The ids by name, for answers of a broker that was sent names. */
    Map<String, Uuid> ids() {
        Map<String, Uuid> ids = new HashMap<>();
        names.forEach((id, name) -> ids.put(name, id));
        return ids;
    }

    boolean needsAdmission(TopicPartition partition) {
        return !rejected.contains(partition);
    }

    /** The same topics, with more rejected partitions; empty if there are no more. */
    Optional<RequestTopics> without(Set<TopicPartition> more) {
        if (rejected.containsAll(more)) {
            return Optional.empty();
        }
        Set<TopicPartition> all = new HashSet<>(rejected);
        all.addAll(more);
        return Optional.of(new RequestTopics(byId, translated, names, all));
    }
}
