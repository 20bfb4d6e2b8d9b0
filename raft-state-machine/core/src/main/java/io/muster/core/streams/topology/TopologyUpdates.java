package io.muster.core.streams.topology;

import io.muster.core.message.Response;
import io.muster.core.message.StreamsGroupRecord.TopologyForgotten;
import io.muster.core.state.GroupDraft;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.value.GroupError;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.topology.Topology;
import io.muster.core.versions.VersionRecords;
import java.util.List;
import java.util.Optional;

/** Removes the topologies that a group no longer needs. */
public final class TopologyUpdates {
    private TopologyUpdates() {}

    /** The history text for a topology that came into force, with any topic changes that caused it. */
    public static String inForceSince(StreamsGroup group, int epoch, String topicChanges) {
        return (group.isVersioned() ? "version " : "topology epoch ") + epoch + " is in force"
                + (topicChanges.isEmpty() ? "" : ": " + topicChanges);
    }

    /** Deletes the topologies of an empty group at an operator's request. */
    public static void reset(GroupDraft draft, int index) {
        StreamsGroup group = StreamsGroup.of(draft);
        if (!group.isEmpty()) {
            draft.refuse(index, GroupError.NON_EMPTY_GROUP, "The group is not empty.");
            return;
        }
        Optional<Topology> current = group.topology();
        if (current.isPresent()) {
            List.copyOf(group.topologies().byEpoch().keySet())
                    .forEach(epoch -> draft.emit(new TopologyForgotten(epoch)));
            VersionRecords.forgetAll(draft);
            draft.emit(group.status().withoutTopology());
            draft.history(
                    Reason.TOPOLOGY_CHANGED,
                    "",
                    "topology epoch " + current.get().epoch()
                            + " was reset, the next member brings the group's topology");
        }
        draft.reply(index, new Response.Done());
    }

    /** Forgets stale topologies that no member has. Their versions stay. */
    public static void forgetUnused(GroupDraft draft) {
        StreamsGroup group = StreamsGroup.of(draft);
        if (!group.topologies().areMany()) {
            return;
        }
        int current = group.topology().orElseThrow().epoch();
        List<Integer> unused = group.topologies().byEpoch().keySet().stream()
                .filter(epoch ->
                        epoch != current && !group.members().topologyEpochs().contains(epoch))
                .toList();
        unused.forEach(epoch -> draft.emit(new TopologyForgotten(epoch)));
    }
}
