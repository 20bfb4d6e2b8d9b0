package io.muster.core.streams.topology;

import io.muster.core.state.HistoryMessages;
import io.muster.core.state.KnownTopics;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.value.topology.Topology;
import io.muster.core.versions.VersionPreferences;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds partitions that some running version would read, and that are in no member's target; see {@link VersionPreferences}. */
public final class PartitionsWithoutReader {
    private PartitionsWithoutReader() {}

    /** Empty if all have a reader, or the next target is still due. */
    public static Optional<String> describe(StreamsGroup group, KnownTopics topics) {
        if (!group.runsSeveralVersions() || group.assignmentEpoch() < group.groupEpoch()) {
            return Optional.empty();
        }
        SortedMap<String, BitSet> unread = new TreeMap<>();
        for (Topology topology : group.runningTopologies()) {
            if (group.configured(topics, topology).isReady()) {
                topology.subtopologies().stream()
                        .flatMap(subtopology -> subtopology.allSources().stream())
                        .forEach(topic -> unread.computeIfAbsent(topic, name -> new BitSet())
                                .set(0, topics.partitions(topic)));
            }
        }
        read(group)
                .forEach((topic, numbers) ->
                        unread.getOrDefault(topic, new BitSet()).andNot(numbers));
        unread.values().removeIf(BitSet::isEmpty);
        return unread.isEmpty()
                ? Optional.empty()
                : Optional.of("partitions of " + HistoryMessages.abbreviated(unread.keySet())
                        + " have no reader: their tasks run on members of a topology version that does not read them");
    }

    private static Map<String, BitSet> read(StreamsGroup group) {
        Map<String, BitSet> read = new HashMap<>();
        for (StreamsMember member : group.members().all()) {
            Topology topology = group.topologyOf(member);
            member.target().active().byKey().forEach((id, numbers) -> {
                for (String topic : topology.sources(id)) {
                    numbers.forEach(read.computeIfAbsent(topic, name -> new BitSet())::set);
                }
            });
        }
        return read;
    }
}
