package io.muster.core.streams.topology;

import io.muster.core.group.GroupValidation;
import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.RefusalReason;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand.UpdateTopologyDescription;
import io.muster.core.message.StreamsGroupRecord.TopologyDescriptionSet;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.StreamsMemory.Describer;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.value.Bytes;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupState;
import io.muster.core.value.topology.Topology;
import java.util.Optional;

/**
 * The textual topologies that members push (KIP-1331); one is kept for each topology epoch that the group has. Deploys that differ only in
 * their processors share an epoch, so the member that joined last is asked again.
 */
public final class TopologyDescriptions {
    /** The first heartbeat version whose clients can be asked. */
    private static final int ASKING_VERSION = 1;

    /** How old the target must be before a description is requested, so that rebalances come first. */
    private static final long SETTLED_MILLIS = 10_000;

    /** How long one member is given to push before another is asked, in milliseconds. */
    private static final long PUSH_TIMEOUT_MILLIS = 30_000;

    private TopologyDescriptions() {}

    public static void store(GroupDraft draft, int index, UpdateTopologyDescription update) {
        StreamsGroup group = StreamsGroup.of(draft);
        Optional<StreamsMember> member = group.members().find(update.memberId());
        if (member.isEmpty()) {
            draft.reply(index, GroupValidation.unknownMember(draft, update.memberId()));
            return;
        }
        if (update.description().equals(Bytes.EMPTY)) {
            // There is nothing to store, so answer like a broker that stores no descriptions.
            draft.refuse(
                    index,
                    GroupError.UNSUPPORTED_VERSION,
                    "The broker has no streams group topology description plugin configured.");
            return;
        }
        // A client that knows no version numbers describes the version that it runs.
        int epoch = update.topologyEpoch() == 0 && group.isVersioned()
                ? member.get().profile().topologyEpoch()
                : update.topologyEpoch();
        if (epoch != member.get().profile().topologyEpoch()
                || group.topologies().find(epoch).isEmpty()) {
            draft.refuse(index, GroupError.INVALID_REQUEST, mismatch(epoch, group, member.get()));
            return;
        }
        Optional<RefusalReason> excess = ClientLimit.TOPOLOGY_DESCRIPTION_BYTES.check(
                update.description().size());
        if (excess.isPresent()) {
            draft.refuse(index, GroupError.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED, excess.get());
            return;
        }
        Optional<Bytes> known =
                Optional.ofNullable(group.topologies().descriptions().get(epoch));
        if (!known.equals(Optional.of(update.description()))) {
            draft.emit(new TopologyDescriptionSet(epoch, update.description()));
        }
        Describer describer = describer(draft);
        if (runsCurrent(group, update.memberId())
                && (describer.memberId().equals(update.memberId()) || !runsCurrent(group, describer.memberId()))) {
            remember(draft, new Describer(update.memberId(), true, describer.askedAtMillis()));
        }
        draft.reply(index, new Response.Done());
    }

    private static String mismatch(int epoch, StreamsGroup group, StreamsMember member) {
        int current = group.topology().map(Topology::epoch).orElseThrow();
        return epoch != current
                ? "Topology epoch " + epoch + " does not match the group's current topology epoch " + current + "."
                : "The description is of topology epoch " + epoch + ", but the member's topology epoch is "
                        + member.profile().topologyEpoch() + ".";
    }

    /** Whether to ask this member for the topology description. Records the request. */
    public static boolean ask(GroupDraft draft, StreamsHeartbeat heartbeat, StreamsMember member) {
        StreamsGroup group = StreamsGroup.of(draft);
        int epoch = group.topology().map(Topology::epoch).orElseThrow();
        if (heartbeat.apiVersion() < ASKING_VERSION || member.profile().topologyEpoch() != epoch) {
            return false;
        }
        if (heartbeat.joins()) {
            remember(draft, new Describer(member.id(), false, describer(draft).askedAtMillis()));
        }
        Describer describer = describer(draft);
        boolean wanted = !group.topologies().descriptions().containsKey(epoch)
                || (describer.memberId().equals(member.id())
                        ? !describer.hasPushed()
                        : !runsCurrent(group, describer.memberId()));
        boolean due = wanted
                && draft.clock().hasPassedSince(group.status().assignedAtMillis(), SETTLED_MILLIS)
                && !draft.clock().isBefore(describer.askedAtMillis() + PUSH_TIMEOUT_MILLIS);
        if (!due || group.state() != GroupState.STABLE) {
            return false;
        }
        remember(
                draft,
                new Describer(
                        describer.memberId(),
                        describer.hasPushed(),
                        draft.clock().nowMillis()));
        return true;
    }

    private static boolean runsCurrent(StreamsGroup group, String memberId) {
        int epoch = group.topology().orElseThrow().epoch();
        return group.members()
                .find(memberId)
                .filter(member -> member.profile().topologyEpoch() == epoch && !member.hasLeftTemporarily())
                .isPresent();
    }

    private static Describer describer(GroupDraft draft) {
        return draft.memory().streams().describer();
    }

    private static void remember(GroupDraft draft, Describer describer) {
        draft.remember(draft.memory().withStreams(draft.memory().streams().withDescriber(describer)));
    }
}
