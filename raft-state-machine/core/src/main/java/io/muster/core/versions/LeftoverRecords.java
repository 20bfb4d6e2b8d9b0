package io.muster.core.versions;

import io.muster.core.collection.Partitions;
import io.muster.core.message.StreamsCommand.AbandonedTopicsCounted;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.value.topology.Topology;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tells the history of repartition topics that have lost their last reader, which no refusal can prevent: members stop when they like.
 * The next heartbeat's gateway counts what is unread. It is asked once, so a failure leaves the history without the number.
 */
public final class LeftoverRecords {
    private LeftoverRecords() {}

    /** Must run before the group forgets the topologies that no member runs. */
    public static void watch(GroupDraft draft) {
        VersionedGroup before = VersionedGroup.of(draft.before());
        VersionedGroup after = VersionedGroup.of(draft);
        if (draft.recordCount() == 0 || !after.isVersioned()) {
            return;
        }
        List<Topology> remaining = inUse(after);
        for (Topology earlier : inUse(before)) {
            if (remaining.stream().noneMatch(topology -> topology.epoch() == earlier.epoch())) {
                note(draft, earlier, remaining);
            }
        }
    }

    /** An empty group is expected back with its current version. */
    private static List<Topology> inUse(VersionedGroup group) {
        return group.hasNoMembers() ? group.topology().stream().toList() : group.runningTopologies();
    }

    private static void note(GroupDraft draft, Topology gone, List<Topology> remaining) {
        VersionedGroup group = VersionedGroup.of(draft);
        KnownTopics topics = KnownTopics.of(draft);
        SortedSet<String> names = new TreeSet<>(VersionPreferences.repartitionTopics(gone.subtopologies()));
        names.removeIf(name -> topics.partitions(name) <= 0
                || remaining.stream()
                        .anyMatch(topology -> !group.topologies()
                                .indexOf(topology)
                                .readers(name)
                                .isEmpty()));
        if (!names.isEmpty()) {
            draft.history(Reason.TOPOLOGY_CHANGED, "", VersionMessages.abandoned(gone.epoch(), names));
            SortedMap<String, Integer> uncounted = new TreeMap<>(uncounted(draft));
            names.forEach(name -> uncounted.put(name, topics.partitions(name)));
            remember(draft, Collections.unmodifiableSortedMap(uncounted));
        }
    }

    /** The partitions whose unread records the heartbeat's gateway should count now. */
    public static Partitions<String> request(GroupDraft draft) {
        SortedMap<String, Integer> uncounted = uncounted(draft);
        if (uncounted.isEmpty()) {
            return Partitions.none();
        }
        remember(draft, Collections.emptySortedMap());
        return TopicFacts.NONE.withPartitions(uncounted).partitionsOf(uncounted.keySet());
    }

    public static void onCounted(GroupDraft draft, AbandonedTopicsCounted counted) {
        if (VersionedGroup.of(draft).isVersioned()) {
            draft.history(Reason.TOPOLOGY_CHANGED, "", VersionMessages.leftBehind(counted.topics(), counted.records()));
        }
    }

    private static SortedMap<String, Integer> uncounted(GroupDraft draft) {
        return draft.memory().streams().abandoned();
    }

    private static void remember(GroupDraft draft, SortedMap<String, Integer> next) {
        draft.remember(draft.memory().withStreams(draft.memory().streams().withAbandoned(next)));
    }
}
