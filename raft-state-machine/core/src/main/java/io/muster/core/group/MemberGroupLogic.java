package io.muster.core.group;

import io.muster.core.message.Arrival;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand.RemoveMembers;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.value.GroupType;
import io.muster.core.value.history.HistoryEntry;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The member handling common to all group types. */
public abstract class MemberGroupLogic<C extends Command, R extends GroupRecord> implements GroupLogic<C, R> {
    private final GroupType type;
    private final MemberRemoval removal;
    private final Steering steering;

    /** @param removal raises the epoch of groups of this type */
    protected MemberGroupLogic(GroupType type, MemberRemoval removal, Steering steering) {
        this.type = type;
        this.removal = removal;
        this.steering = steering;
    }

    /**
     * Called after expired members have been removed.
     *
     * @param open the heartbeats and classic requests that are neither answered nor left to wait, by their index
     * @param accepted all arrivals that this logic has handled in the decision
     */
    protected abstract void answerOpen(
            GroupDraft draft, SortedMap<Integer, Arrival> open, Collection<Arrival> accepted);

    @Override
    public final GroupType type() {
        return type;
    }

    @Override
    public void removeMembers(GroupDraft draft, int index, RemoveMembers command) {
        removal.removeMembers(draft, index, command);
    }

    @Override
    public void onLoaded(GroupDraft draft) {
        MemberTimers.armAll(draft);
        Freezes.onLoaded(draft);
        ConstraintRecords.onLoaded(draft);
    }

    @Override
    public final Steering steering() {
        return steering;
    }

    @Override
    public final void thaw(GroupDraft draft, int index) {
        Freezes.thaw(draft, removal.epoch(), "by an operator");
        draft.reply(index, new Response.Done());
    }

    @Override
    public final void conclude(GroupDraft draft, SortedMap<Integer, Arrival> accepted) {
        SortedMap<Integer, Arrival> open = new TreeMap<>();
        accepted.forEach((index, arrival) -> {
            if ((arrival.command() instanceof MemberHeartbeat || arrival.command() instanceof ClassicCommand)
                    && draft.isOpen(index)) {
                open.put(index, arrival);
            }
        });
        if (draft.group().is(type)) {
            Freezes.thawIfDue(draft, removal.epoch(), accepted.values());
            steering.endIfDue(draft, accepted.values());
            Quarantines.endForPolling(draft, removal.epoch(), open.values());
            NewcomerDelay.onHeartbeats(draft, open.values());
            removal.expire(draft, accepted);
            Disconnects.expireIfDue(draft, removal, accepted.values());
            answerOpen(draft, open, accepted.values());
        } else {
            open.keySet().forEach(index -> draft.reply(index, GroupValidation.notFound(draft, type)));
        }
    }

    @Override
    public final void remove(GroupDraft draft, List<GroupMember> members, HistoryEntry.Reason reason, String detail) {
        removal.remove(draft, members, reason, detail);
    }

    @Override
    public final void removeAll(GroupDraft draft, String detail) {
        removal.removeAll(draft, detail);
    }
}
