package io.muster.core.streams;

import io.muster.core.message.Response;
import io.muster.core.message.StreamsGroupRecord.TopologyForgotten;
import io.muster.core.message.StreamsGroupRecord.TopologySet;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.GroupError;
import io.muster.core.value.HistoryEntry.Reason;
import io.muster.core.value.Topology;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Adds the topologies of joining members and removes unused ones (KIP-1071, "Topology updates"). */
final class TopologyUpdates {
    private TopologyUpdates() {}

    /** Records the topology of a valid join if it is new; returns whether it supersedes another. */
    static boolean take(GroupDraft draft, StreamsHeartbeat join) {
        Topology sent = Objects.requireNonNull(join.topology());
        StreamsGroup group = StreamsGroup.of(draft);
        boolean isNewer =
                group.topology().filter(known -> sent.epoch() <= known.epoch()).isEmpty();
        if (!isNewer) {
            return false;
        }
        draft.emit(new TopologySet(sent));
        return group.topology().isPresent();
    }

    /** Records in the history that a member updated the topology. */
    static void note(GroupDraft draft, String memberId) {
        TopologyReadiness readiness = TopologyReadiness.of(draft);
        int newest = readiness.newest().topology().epoch();
        String waits =
                readiness.newest().whyNotReady().map(reason -> ": " + reason).orElse("");
        String detail = readiness.newest().isReady()
                ? inForceSince(newest, "")
                : "topology epoch " + newest + " waits for its topics" + waits;
        if (readiness.isUpdating()) {
            detail += "; topology epoch " + readiness.inForce().topology().epoch() + " stays in force";
        }
        draft.history(Reason.TOPOLOGY_CHANGED, memberId, detail);
    }

    /** The history text for a topology that came into force, with any topic changes that caused it. */
    static String inForceSince(int epoch, String topicChanges) {
        return "topology epoch " + epoch + " is in force" + (topicChanges.isEmpty() ? "" : ": " + topicChanges);
    }

    /** Deletes the topologies of an empty group at an operator's request. */
    static void reset(GroupDraft draft, int index) {
        StreamsGroup group = StreamsGroup.of(draft);
        if (!group.isEmpty()) {
            draft.refuse(index, GroupError.NON_EMPTY_GROUP, "The group is not empty.");
            return;
        }
        Optional<Topology> newest = group.topology();
        if (newest.isPresent()) {
            List.copyOf(group.topologies().byEpoch().keySet())
                    .forEach(epoch -> draft.emit(new TopologyForgotten(epoch)));
            draft.emit(group.status().withoutTopology());
            draft.history(
                    Reason.TOPOLOGY_CHANGED,
                    "",
                    "topology epoch " + newest.get().epoch()
                            + " was reset, the next member brings the group's topology");
        }
        draft.reply(index, new Response.Done());
    }

    /** Forgets older topologies that no member has. */
    static void forgetUnused(GroupDraft draft) {
        StreamsGroup group = StreamsGroup.of(draft);
        if (!group.topologies().areMany()) {
            return;
        }
        int newest = group.topology().orElseThrow().epoch();
        List<Integer> unused = group.topologies().byEpoch().keySet().stream()
                .filter(epoch ->
                        epoch < newest && !group.members().topologyEpochs().contains(epoch))
                .toList();
        unused.forEach(epoch -> draft.emit(new TopologyForgotten(epoch)));
    }
}
