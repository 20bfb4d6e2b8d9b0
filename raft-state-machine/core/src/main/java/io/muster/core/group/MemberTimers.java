package io.muster.core.group;

import io.muster.core.message.CommonRecord.SessionRemainderSet;
import io.muster.core.message.CurrentAssignment;
import io.muster.core.message.GroupCommand.ShortenSession;
import io.muster.core.message.InternalCommand.MemberSilent;
import io.muster.core.message.Response;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.GroupType;
import io.muster.core.value.TimerKey;
import java.util.Optional;

/** The session and rebalance timeouts of members. */
public final class MemberTimers {
    private MemberTimers() {}

    /** Gives a member that has just sent a request its full session. */
    public static void armSession(GroupDraft draft, String memberId, int memberEpoch) {
        if (draft.group().sessionRemainders().find(memberId).isPresent()) {
            draft.emit(new SessionRemainderSet(memberId, 0));
        }
        armSession(draft, memberId, memberEpoch, sessionTimeoutMillis(draft, memberId));
    }

    /** Shortens the member's session, and answers. A static member whose leave has arrived keeps its time to come back. */
    public static void shortenSession(GroupDraft draft, int index, ShortenSession command) {
        Optional<GroupMember> member = draft.findMember(command.memberId());
        if (member.isEmpty()) {
            draft.reply(index, GroupValidation.unknownMember(draft, command.memberId()));
            return;
        }
        if (!member.get().hasLeftTemporarily()) {
            shortenSession(draft, member.get());
        }
        draft.reply(index, new Response.Done());
    }

    /** Shortens a session to two heartbeat intervals. A live member's next heartbeat restores the full timeout. */
    public static void shortenSession(GroupDraft draft, GroupMember member) {
        int intervals = 2 * draft.config(GroupConfigs.heartbeatInterval(typeOf(draft)));
        armSession(draft, member.id(), member.epoch(), Math.min(sessionTimeoutMillis(draft, member.id()), intervals));
    }

    /**
     * Records what is left of the session of a member that has missed two heartbeats (ADR 9). It keeps at least three
     * heartbeat intervals, so that it can reach the next leader.
     */
    public static void recordRemainder(GroupDraft draft, MemberSilent silent) {
        if (draft.findMember(silent.memberId()).isEmpty()
                || draft.arms(new TimerKey(TimerKey.Kind.SESSION, silent.memberId()))) {
            return;
        }
        long intervalMillis = draft.config(GroupConfigs.heartbeatInterval(typeOf(draft)));
        long leftMillis = Math.max(silent.leftMillis(), 3 * intervalMillis);
        if (leftMillis < sessionTimeoutMillis(draft, silent.memberId()) - 2 * intervalMillis
                && leftMillis < remainderMillis(draft, silent.memberId())) {
            draft.emit(new SessionRemainderSet(silent.memberId(), (int) leftMillis));
        }
    }

    /** Arms or cancels the rebalance timeout after a step of the member. */
    public static void updateRebalanceTimeout(GroupDraft draft, GroupMember before, CurrentAssignment after) {
        if (after.isRevoking()) {
            armRebalance(draft, before.profile().rebalanceTimeoutMillis(), after);
        } else if (before.current().isRevoking()) {
            draft.cancel(new TimerKey(TimerKey.Kind.REBALANCE, before.id()));
        }
    }

    /** Arms all timers of a group that a new leader loaded. Only the sessions of silent members do not start anew. */
    public static void armAll(GroupDraft draft) {
        for (GroupMember member : draft.group().typed().members().all()) {
            armSession(draft, member.id(), member.epoch(), remainderMillis(draft, member.id()));
            if (member.current().isRevoking() && !member.isClassic()) {
                armRebalance(draft, member.profile().rebalanceTimeoutMillis(), member.current());
            }
        }
    }

    /** Cancels all timers of a member that is gone. */
    static void cancelAll(GroupDraft draft, GroupMember member) {
        draft.cancel(new TimerKey(TimerKey.Kind.SESSION, member.id()));
        draft.cancel(new TimerKey(TimerKey.Kind.REBALANCE, member.id()));
        if (member.isClassic()) {
            draft.cancel(new TimerKey(TimerKey.Kind.JOIN, member.id()));
            draft.cancel(new TimerKey(TimerKey.Kind.SYNC, member.id()));
        }
    }

    private static void armSession(GroupDraft draft, String memberId, int memberEpoch, int timeoutMillis) {
        draft.arm(new TimerKey(TimerKey.Kind.SESSION, memberId), timeoutMillis, memberEpoch);
    }

    private static void armRebalance(GroupDraft draft, int timeoutMillis, CurrentAssignment current) {
        draft.arm(
                new TimerKey(TimerKey.Kind.REBALANCE, current.memberId()),
                Math.max(0, timeoutMillis),
                current.memberEpoch());
    }

    private static int remainderMillis(GroupDraft draft, String memberId) {
        int fullMillis = sessionTimeoutMillis(draft, memberId);
        return Math.min(
                fullMillis, draft.group().sessionRemainders().find(memberId).orElse(fullMillis));
    }

    /** A classic member has its own. */
    private static int sessionTimeoutMillis(GroupDraft draft, String memberId) {
        TypedGroup group = draft.group().typed();
        int ofGroupMillis = sessionTimeoutMillis(draft);
        return group.classicMembers() == 0
                ? ofGroupMillis
                : group.find(memberId)
                        .map(member -> member.sessionTimeoutMillis(ofGroupMillis))
                        .orElse(ofGroupMillis);
    }

    public static int sessionTimeoutMillis(GroupDraft draft) {
        return draft.config(GroupConfigs.sessionTimeout(typeOf(draft)));
    }

    private static GroupType typeOf(GroupDraft draft) {
        return draft.group().typed().type().orElseThrow();
    }
}
