package io.muster.core.streams.topology;

import io.muster.core.state.GroupDraft;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.KnownTopics;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsParking;
import io.muster.core.topology.ConfiguredTopology;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.topology.Topology;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Work that no member may take. With the clients' own topology epochs, tasks wait when no member of the topology in force is left
 * (KIP-1071). With versions that Muster numbers, the other members take them, and only {@link PartitionsWithoutReader} remain.
 */
public final class OrphanedTasks {

    private static final String NONE = "no longer: all tasks have an owner again";

    private OrphanedTasks() {}

    /** Empty if there is none. */
    static Optional<String> describe(StreamsGroup group, ConfiguredTopology inForce, KnownTopics topics) {
        return group.isVersioned()
                ? PartitionsWithoutReader.describe(group, topics)
                : Optional.of(of(group, inForce))
                        .filter(tasks -> !tasks.isEmpty())
                        .map(tasks -> sentence(tasks, inForce));
    }

    /** The names of the tasks of a ready topology that are in no member's target. */
    private static SortedSet<String> of(StreamsGroup group, ConfiguredTopology configured) {
        TreeSet<String> tasks = new TreeSet<>();
        int epoch = configured.topology().epoch();
        if (group.members().topologyEpochs().byKey().keys().stream().allMatch(any -> any == epoch)) {
            return tasks;
        }
        Map<String, BitSet> owned = new HashMap<>();
        group.members()
                .all()
                .forEach(member -> member.target()
                        .active()
                        .forEach((subtopology, partition) -> owned.computeIfAbsent(subtopology, id -> new BitSet())
                                .set(partition)));
        configured.taskCounts().forEach((subtopology, count) -> {
            BitSet some = owned.getOrDefault(subtopology, new BitSet());
            for (int partition = some.nextClearBit(0);
                    partition < count;
                    partition = some.nextClearBit(partition + 1)) {
                tasks.add(new Topology.TaskId(subtopology, partition).toString());
            }
        });
        return tasks;
    }

    /** Adds a history entry if the set of orphaned tasks changed. */
    public static void note(GroupDraft draft, ConfiguredTopology configured) {
        String last =
                draft.group().history().lastOrphaned().map(HistoryEntry::detail).orElse(NONE);
        String now = describe(StreamsParking.withWholeTargets(draft.group()), configured, KnownTopics.of(draft))
                .orElse(NONE);
        if (!now.equals(last)) {
            draft.history(Reason.TASKS_ORPHANED, "", now);
        }
    }

    private static String sentence(Collection<String> tasks, ConfiguredTopology configured) {
        return "tasks " + HistoryMessages.abbreviated(tasks) + " wait for a member of topology epoch "
                + configured.topology().epoch();
    }
}
