package io.muster.core.group;

import io.muster.core.message.Arrival;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.GroupCommand.RemoveMembers;
import io.muster.core.message.InternalCommand.TimerFired;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response.MemberResult;
import io.muster.core.message.Response.MembersRemoved;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.TypedGroup;
import io.muster.core.state.UnconfirmedAssignments;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerKey;
import io.muster.core.value.history.HistoryDetail;
import io.muster.core.value.history.HistoryEntry.Reason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Removes members that leave, time out or are removed by request.
 *
 * @param epoch raises the group epoch once members are gone
 * @param beforeRemoval sees each member that goes without a successor, while it is still in the group
 */
public record MemberRemoval(EpochRaise epoch, BiConsumer<GroupDraft, GroupMember> beforeRemoval) {
    /** More sessions than this that end in one decision share one epoch and one history entry (ADR 6). */
    static final int MAX_SINGLE_EXPIRIES = 10;

    public MemberRemoval(EpochRaise epoch) {
        this(epoch, (draft, member) -> {});
    }

    /** Raises the epoch of a group. */
    @FunctionalInterface
    public interface EpochRaise {
        /** @param memberId the member that caused it, the first if there are several */
        void raise(GroupDraft draft, Reason reason, String memberId, HistoryDetail detail);

        default void raise(GroupDraft draft, Reason reason, String memberId, String detail) {
            raise(draft, reason, memberId, HistoryDetail.of(detail));
        }
    }

    /** Handles a permanent or temporary leave. */
    public void leave(GroupDraft draft, MemberHeartbeat heartbeat) {
        String memberId = heartbeat.memberId();
        if (heartbeat.memberEpoch() == MemberHeartbeat.TEMPORARY_LEAVE_EPOCH) {
            MemberSteps.leaveTemporarily(draft, memberId);
        } else {
            remove(draft, List.of(draft.group().typed().members().get(memberId)), Reason.LEFT, "");
        }
    }

    /** Removes the member with its timers and its drain, and leaves the group epoch as it is. */
    public static void forget(GroupDraft draft, GroupMember member) {
        ConstraintRecords.endDrainsOf(draft, List.of(member));
        PoolRules.countRestarts(draft, List.of(member));
        drop(draft, member);
    }

    private static void drop(GroupDraft draft, GroupMember member) {
        ConstraintRecords.dropParked(draft, member.id());
        ProducerFences.forget(draft, member.id());
        UnconfirmedAssignments.forget(draft, member.id());
        draft.emit(member.removal());
        MemberTimers.cancelAll(draft, member);
    }

    /**
     * Removes all members and raises the group epoch once. This includes members without an assignment: an old commit of theirs may be
     * in flight, and its epoch must not stay valid.
     */
    public void removeAll(GroupDraft draft, String detail) {
        remove(draft, draft.group().typed().members().all(), Reason.FENCED, detail);
    }

    /** Removes members, and raises the group epoch once if there are any. */
    public void remove(GroupDraft draft, List<? extends GroupMember> members, Reason reason, String detail) {
        remove(draft, members, reason, HistoryDetail.of(detail));
    }

    public void remove(GroupDraft draft, List<? extends GroupMember> members, Reason reason, HistoryDetail detail) {
        HistoryDetail why = members.isEmpty() ? detail : HoldUps.ofRemoval(draft, members.get(0), reason, detail);
        List<? extends GroupMember> hung = Quarantines.hungAmong(draft, members, reason);
        ConstraintRecords.endDrainsOf(draft, members);
        Quarantines.begin(draft, hung);
        if (reason != Reason.FENCED) {
            PoolRules.countRestarts(draft, members);
        }
        ProducerFences.onRemoval(draft, members, reason);
        for (GroupMember member : members) {
            beforeRemoval.accept(draft, member);
            Freezes.onRemoval(draft, member, reason);
            drop(draft, member);
        }
        if (!members.isEmpty()) {
            epoch.raise(draft, reason, members.get(0).id(), why.withOthers(members.size() - 1));
            NewcomerDelay.onRemoval(draft, members);
            if (draft.group().typed().isEmpty()) {
                LoadPlans.onEmptied(draft);
            }
        }
    }

    /** LeaveGroup, and the operator's removal: each entry is checked against the group as it was before, and the epoch is raised once. */
    public void removeMembers(GroupDraft draft, int index, RemoveMembers command) {
        Reason reason = command.byOperator() ? Reason.REMOVED_BY_OPERATOR : Reason.LEFT;
        List<MemberResult> results = new ArrayList<>();
        Map<String, GroupMember> leaving = new LinkedHashMap<>();
        for (MemberKey key : command.members()) {
            Optional<GroupMember> member = find(draft.group().typed(), key);
            GroupError error = errorOf(key, member);
            if (error == null) {
                leaving.put(member.orElseThrow().id(), member.orElseThrow());
            }
            results.add(new MemberResult(key, error));
        }
        HistoryDetail detail = leaving.values().stream()
                .filter(_ -> command.pollTimedOut())
                .map(member -> HistoryDetail.of(
                        HistoryDetail.Kind.POLL_TIMEOUT_OVER, member.profile().rebalanceTimeoutMillis(), ""))
                .findFirst()
                .orElse(HistoryDetail.of(""));
        remove(draft, List.copyOf(leaving.values()), reason, detail);
        draft.reply(index, new MembersRemoved(results));
    }

    private static Optional<GroupMember> find(TypedGroup group, MemberKey key) {
        return key.instanceId().isEmpty() ? group.find(key.memberId()) : group.findStatic(key.instanceId());
    }

    private static @Nullable GroupError errorOf(MemberKey key, Optional<GroupMember> member) {
        if (member.isEmpty()) {
            return GroupError.UNKNOWN_MEMBER_ID;
        }
        boolean other =
                !key.memberId().isEmpty() && !key.memberId().equals(member.get().id());
        return other ? GroupError.FENCED_INSTANCE_ID : null;
    }

    /** Removes members whose timer fired, unless a heartbeat in the same decision satisfies it. */
    public void expire(GroupDraft draft, SortedMap<Integer, Arrival> accepted) {
        Map<String, List<MemberHeartbeat>> heartbeats = new LinkedHashMap<>();
        List<TimerFired> fired = new ArrayList<>();
        accepted.forEach((index, arrival) -> {
            if (arrival.command() instanceof MemberHeartbeat heartbeat && !draft.isAnswered(index)) {
                heartbeats
                        .computeIfAbsent(heartbeat.memberId(), id -> new ArrayList<>())
                        .add(heartbeat);
            } else if (arrival.command() instanceof TimerFired timer) {
                fired.add(timer);
            }
        });
        if (fired.size() > MAX_SINGLE_EXPIRIES) {
            expireTogether(draft, fired, heartbeats.keySet());
        }
        for (TimerFired timer : fired) {
            memberOf(draft, timer)
                    .ifPresent(member -> expire(
                            draft, timer.timer().kind(), member, heartbeats.getOrDefault(member.id(), List.of())));
        }
    }

    private void expireTogether(GroupDraft draft, List<TimerFired> fired, Set<String> heartbeats) {
        List<GroupMember> silent = fired.stream()
                .filter(timer -> timer.timer().kind() == TimerKey.Kind.SESSION
                        && !heartbeats.contains(timer.timer().subject()))
                .flatMap(timer -> memberOf(draft, timer).stream())
                .toList();
        if (silent.size() > MAX_SINGLE_EXPIRIES) {
            remove(draft, silent, Reason.SESSION_EXPIRED, HistoryMessages.ofSession(false));
        }
    }

    /** Empty if the member is gone or has moved to another epoch since the timer was armed, or a classic member has just satisfied it. */
    private static Optional<GroupMember> memberOf(GroupDraft draft, TimerFired timer) {
        return draft.findMember(timer.timer().subject())
                .filter(member -> member.epoch() == timer.epoch())
                .filter(member -> !member.isClassic() || !draft.supersedes(timer.timer()));
    }

    private void expire(GroupDraft draft, TimerKey.Kind kind, GroupMember member, List<MemberHeartbeat> heartbeats) {
        if (kind == TimerKey.Kind.SESSION && heartbeats.isEmpty()) {
            boolean wasAway = member.hasLeftTemporarily();
            remove(draft, List.of(member), Reason.SESSION_EXPIRED, HistoryMessages.ofSession(wasAway));
        } else if (kind == TimerKey.Kind.REBALANCE
                && member.current().isRevoking()
                && heartbeats.stream().noneMatch(member::acknowledgesRevocation)) {
            String kept = member.describePendingRevocation(draft.group());
            removeLate(draft, member, kept + " not given up");
        } else if ((kind == TimerKey.Kind.JOIN || kind == TimerKey.Kind.SYNC) && member.isClassic()) {
            String missed = kind == TimerKey.Kind.JOIN ? "JoinGroup" : "SyncGroup";
            removeLate(draft, member, "no " + missed);
        }
    }

    private void removeLate(GroupDraft draft, GroupMember member, String failure) {
        HistoryDetail detail = HistoryDetail.of(
                HistoryDetail.Kind.REBALANCE_TIMEOUT_OVER, member.profile().rebalanceTimeoutMillis(), failure);
        remove(draft, List.of(member), Reason.REVOCATION_TIMED_OUT, detail);
    }
}
