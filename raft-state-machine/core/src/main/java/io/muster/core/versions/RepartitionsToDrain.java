package io.muster.core.versions;

import io.muster.core.state.HistoryMessages;
import io.muster.core.topology.Topologies;
import io.muster.core.topology.TopologyDifference;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.value.topology.Topology;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;

/**
 * The existing repartition topics that a change removes. They are drained only if a count that began after their last writer had
 * stopped found no unread record. The gateway of the join does the counting.
 *
 * @param isWritten whether a running member's topology writes to one of them
 * @param undrainable those that the old members would write to until the last of them stops
 */
record RepartitionsToDrain(List<String> topics, boolean isWritten, SortedSet<String> undrainable) {
    static RepartitionsToDrain of(
            VersionedGroup group, TopicFacts facts, Topology next, TopologyDifference difference) {
        List<String> topics = difference.removedRepartitionTopics().stream()
                .filter(name -> !facts.isAbsent(name))
                .toList();
        if (!hasWriter(group, new HashSet<>(topics))) {
            return new RepartitionsToDrain(topics, false, Collections.emptySortedSet());
        }
        Topologies all = group.topologies();
        return whileWritten(
                topics,
                all.indexOf(group.topology().orElseThrow()).topology(),
                all.indexOf(next).topology());
    }

    static RepartitionsToDrain whileWritten(List<String> topics, Topology current, Topology next) {
        return new RepartitionsToDrain(
                topics, true, VersionPreferences.undrainable(current.withEpoch(0), next.withEpoch(1)));
    }

    static boolean hasWriter(VersionedGroup group, Set<String> topics) {
        return !topics.isEmpty()
                && group.activeTopologies().stream()
                        .flatMap(topology -> topology.subtopologies().stream())
                        .flatMap(subtopology -> subtopology.repartitionSinkTopics().stream())
                        .anyMatch(topics::contains);
    }

    /** The difference with the loss of unread records, unless the topics are drained. */
    TopologyDifference addLoss(TopologyDifference difference, long records) {
        if (topics.isEmpty() || (records == 0 && !isWritten)) {
            return difference;
        }
        String unread = VersionMessages.unread(topics, records);
        return difference.withLoss(isWritten ? unread + stillWritten() : unread);
    }

    private String stillWritten() {
        return undrainable.isEmpty()
                ? ", and what the running members still write there, if the last old instance stops before it has read them"
                : ", and what the running members still write there (a roll cannot drain "
                        + HistoryMessages.abbreviated(undrainable)
                        + ": the old instances write to it until the last one stops, so pause the input first)";
    }
}
