package io.muster.core.streams.topology;

import io.muster.core.message.Arrival;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.StreamsGroupRecord.TopologySet;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupDraft;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.value.GroupError;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.topology.Topology;
import io.muster.core.versions.TopologyRules;
import io.muster.core.versions.VersionRecords;
import java.util.Objects;
import java.util.Optional;

/** The rules for clients that choose their topology epochs (KIP-1071, "Topology updates"). An update ends Muster's numbering. */
public final class TopologyEpochs implements TopologyRules {
    public static final TopologyRules RULES = new TopologyEpochs();

    private TopologyEpochs() {}

    /** The next topology epoch updates the group's topology. A known member may rejoin with its old one. */
    @Override
    public Optional<Refused> refusal(GroupDraft draft, StreamsHeartbeat join) {
        StreamsGroup group = StreamsGroup.of(draft);
        Topology sent = Objects.requireNonNull(join.topology());
        if (group.topology().isEmpty()) {
            return Optional.empty();
        }
        int epoch = group.topology().get().epoch();
        if (sent.epoch() > epoch) {
            return sent.epoch() - epoch == 1
                    ? rolledBackRefusal(group, epoch).or(() -> TopologyRules.limitRefusal(draft, join, sent))
                    : Refused.because(
                            GroupError.STREAMS_INVALID_TOPOLOGY_EPOCH,
                            "The topology epoch " + sent.epoch() + " is too high: the group's is " + epoch
                                    + ", and an update raises it by one.");
        }
        boolean comesBack = group.members()
                .find(join.memberId())
                .filter(member -> member.profile().topologyEpoch() == sent.epoch())
                .isPresent();
        if (sent.epoch() < epoch && !comesBack) {
            return Refused.because(
                    GroupError.STREAMS_TOPOLOGY_FENCED,
                    "The topology epoch " + sent.epoch() + " is behind the group's topology epoch " + epoch + ".");
        }
        boolean differs = group.topologies()
                .find(sent.epoch())
                .filter(known -> !sent.equals(known))
                .isPresent();
        return differs
                ? Refused.because(
                        GroupError.STREAMS_INVALID_TOPOLOGY_EPOCH,
                        "The topology differs from the group's topology of the same epoch " + sent.epoch()
                                + "; a changed topology needs the next epoch.")
                : Optional.empty();
    }

    /** After a roll-back, members may run a version whose number the client's epochs would take. */
    private static Optional<Refused> rolledBackRefusal(StreamsGroup group, int epoch) {
        int highest = group.topologies().byEpoch().lastKey();
        return highest == epoch
                ? Optional.empty()
                : Refused.because(
                        GroupError.STREAMS_INVALID_TOPOLOGY_EPOCH,
                        "The topology epoch cannot be raised while members run version " + highest + ".");
    }

    @Override
    public boolean accepts(GroupDraft draft, int index, Arrival arrival, StreamsHeartbeat join) {
        return true;
    }

    @Override
    public boolean take(GroupDraft draft, StreamsHeartbeat join) {
        Topology sent = Objects.requireNonNull(join.topology());
        StreamsGroup group = StreamsGroup.of(draft);
        boolean isNewer =
                group.topology().filter(known -> sent.epoch() <= known.epoch()).isEmpty();
        if (!isNewer) {
            return false;
        }
        draft.emit(new TopologySet(sent));
        VersionRecords.forgetAll(draft);
        return group.topology().isPresent();
    }

    @Override
    public void note(GroupDraft draft, String memberId) {
        TopologyReadiness readiness = TopologyReadiness.of(draft);
        int current = readiness.current().topology().epoch();
        String waits =
                readiness.current().whyNotReady().map(reason -> ": " + reason).orElse("");
        String detail = readiness.current().isReady()
                ? TopologyUpdates.inForceSince(StreamsGroup.of(draft), current, "")
                : "topology epoch " + current + " waits for its topics" + waits;
        if (readiness.isUpdating()) {
            detail += "; topology epoch " + readiness.inForce().topology().epoch() + " stays in force";
        }
        draft.history(Reason.TOPOLOGY_CHANGED, memberId, detail);
    }
}
