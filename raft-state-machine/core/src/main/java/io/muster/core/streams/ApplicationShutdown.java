package io.muster.core.streams;

import io.muster.core.group.MemberTimers;
import io.muster.core.message.StreamsGroupRecord.ShutdownExemptionSet;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.pool.Sides;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.streams.assignment.StreamsGroupEpoch;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMembers;
import io.muster.core.value.history.HistoryDetail;
import io.muster.core.value.history.HistoryEntry.Reason;
import java.util.Objects;

/**
 * A member's request to shut the whole application down. It is for the members that are in the group at that time. Kafka also tells
 * every later one until the group is empty, so restarted instances keep each other down.
 */
final class ApplicationShutdown {
    private ApplicationShutdown() {}

    static boolean isOrdered(StreamsGroup group, String memberId) {
        return isRequested(group) && !group.members().exempt().containsKey(memberId);
    }

    private static boolean isRequested(StreamsGroup group) {
        return !group.status().shutdownMemberId().isEmpty();
    }

    /**
     * Whether a valid heartbeat asks for a shutdown that the group must not follow. A topology version or pool that runs no task has damaged
     * nothing, so its failure is no reason to stop the others.
     */
    static boolean stopsOnlySender(GroupDraft draft, StreamsHeartbeat heartbeat) {
        StreamsGroup group = StreamsGroup.of(draft);
        return heartbeat.shutdownApplication()
                && (heartbeat.joins() || !isOrdered(group, heartbeat.memberId()))
                && (isOfIdlePool(draft.group(), heartbeat)
                        || (group.takesVersions() && isOfIdleVersion(group, heartbeat)));
    }

    private static boolean isOfIdlePool(Group group, StreamsHeartbeat heartbeat) {
        Sides sides = new Sides(group);
        StreamsMembers members = StreamsGroup.of(group).members();
        int side = heartbeat.joins()
                ? Sides.matcher(group.pools()).applyAsInt(StreamsMemberProfiles.joined(heartbeat))
                : sides.of(heartbeat.memberId());
        return side != sides.rest()
                && members.all().stream()
                        .filter(member -> sides.of(member.id()) == side)
                        .allMatch(member -> member.held().active().isEmpty())
                && members.all().stream().anyMatch(member -> sides.of(member.id()) != side);
    }

    private static boolean isOfIdleVersion(StreamsGroup group, StreamsHeartbeat heartbeat) {
        StreamsMembers members = group.members();
        int version = heartbeat.joins()
                ? Objects.requireNonNull(heartbeat.topology()).epoch()
                : members.get(heartbeat.memberId()).profile().topologyEpoch();
        if (group.isEmpty()) {
            return version != group.topology().orElseThrow().epoch();
        }
        return members.topologyEpochs().byKey().keys().stream().anyMatch(other -> other != version)
                && members.all().stream()
                        .filter(member -> member.profile().topologyEpoch() == version)
                        .allMatch(member -> member.held().active().isEmpty());
    }

    /** Streams stops only once it is told to. A refusal would make it start another thread to ask again, without end. */
    static void stopSender(GroupDraft draft, int index, StreamsHeartbeat heartbeat) {
        StreamsRemoval.REMOVAL.remove(
                draft,
                draft.findMember(heartbeat.memberId()).stream().toList(),
                Reason.LEFT,
                "it failed while its topology version " + (draft.group().pools().isEmpty() ? "" : "or pool ")
                        + "ran no task");
        draft.reply(index, WaitingInstances.withoutTasks(draft, heartbeat));
    }

    /** A member repeats its request in every heartbeat. Only that of a member which the last one spared is a new request. */
    static void onHeartbeat(GroupDraft draft, StreamsHeartbeat heartbeat) {
        if (heartbeat.shutdownApplication() && !isOrdered(StreamsGroup.of(draft), heartbeat.memberId())) {
            request(draft, heartbeat.memberId());
        }
    }

    /** Called for a new member id, also that of a static member's successor. */
    static void onJoin(GroupDraft draft, StreamsHeartbeat join) {
        StreamsGroup group = StreamsGroup.of(draft);
        if (join.shutdownApplication()) {
            if (!isRequested(group) || !group.members().exempt().isEmpty()) {
                request(draft, join.memberId());
            }
        } else if (isRequested(group)) {
            draft.emit(new ShutdownExemptionSet(join.memberId(), true));
        }
    }

    static void onRemoval(GroupDraft draft, GroupMember member) {
        if (StreamsGroup.of(draft).members().exempt().containsKey(member.id())) {
            draft.emit(new ShutdownExemptionSet(member.id(), false));
        }
    }

    /** Kafka Streams 4.4 obeys without leaving the group, and would keep its tasks from the restarted instances for a whole session. */
    static void onDisconnected(GroupDraft draft, GroupMember member) {
        if (isOrdered(StreamsGroup.of(draft), member.id()) && member.profile().instanceId() == null) {
            MemberTimers.shortenSession(draft, member);
        }
    }

    /** Ends the request once only spared members are left. In an empty group, {@link StreamsGroupEpoch} has ended it. */
    static void endIfObeyed(GroupDraft draft) {
        StreamsMembers members = StreamsGroup.of(draft).members();
        if (!members.exempt().isEmpty() && members.exempt().size() == members.size()) {
            String requester = StreamsGroup.of(draft).status().shutdownMemberId();
            replaceRequest(draft, "");
            draft.history(Reason.MEMBER_CHANGED, requester, HistoryDetail.of(HistoryDetail.Kind.SHUTDOWN_OVER));
        }
    }

    private static void request(GroupDraft draft, String memberId) {
        replaceRequest(draft, memberId);
        draft.history(Reason.MEMBER_CHANGED, memberId, HistoryDetail.of(HistoryDetail.Kind.SHUTDOWN_REQUESTED));
    }

    private static void replaceRequest(GroupDraft draft, String memberId) {
        StreamsGroup group = StreamsGroup.of(draft);
        group.members().exempt().keys().forEach(id -> draft.emit(new ShutdownExemptionSet(id, false)));
        draft.emit(group.status().withShutdownMemberId(memberId));
    }
}
