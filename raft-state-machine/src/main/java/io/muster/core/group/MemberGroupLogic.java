package io.muster.core.group;

import io.muster.core.message.Arrival;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand.AdmitFetch;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupCommand.RemoveMembers;
import io.muster.core.message.GroupCommand.ShortenSession;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.InternalCommand.MemberSilent;
import io.muster.core.message.Response;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import java.util.Optional;
import java.util.SortedMap;

/** The member handling common to all group types. */
public abstract class MemberGroupLogic<C extends Command, R extends GroupRecord> implements GroupLogic<C, R> {
    private final GroupType type;
    private final MemberRemoval removal;

    /** @param removal raises the epoch of groups of this type */
    protected MemberGroupLogic(GroupType type, MemberRemoval removal) {
        this.type = type;
        this.removal = removal;
    }

    /** Answers the open heartbeats, after expired members have been removed. */
    protected abstract void answerOpen(GroupDraft draft, SortedMap<Integer, Arrival> accepted);

    @Override
    public final GroupType type() {
        return type;
    }

    @Override
    public void removeMembers(GroupDraft draft, int index, RemoveMembers command) {
        removal.removeMembers(draft, index, command);
    }

    @Override
    public final void shortenSession(GroupDraft draft, int index, ShortenSession command) {
        MemberTimers.shortenSession(draft, index, command);
    }

    @Override
    public void onLoaded(GroupDraft draft) {
        MemberTimers.armAll(draft);
        Freezes.onLoaded(draft);
    }

    @Override
    public final void freeze(GroupDraft draft, int index, GroupCommand.Freeze command) {
        Freezes.freeze(draft, index, command);
    }

    @Override
    public final void thaw(GroupDraft draft, int index) {
        Freezes.thaw(draft, removal.epoch(), "by an operator");
        draft.reply(index, new Response.Done());
    }

    @Override
    public final void onMemberSilent(GroupDraft draft, MemberSilent silent) {
        MemberTimers.recordRemainder(draft, silent);
    }

    @Override
    public final void conclude(GroupDraft draft, SortedMap<Integer, Arrival> accepted) {
        if (draft.group().typed().type().filter(type::equals).isPresent()) {
            Freezes.thawIfDue(draft, removal.epoch(), accepted.values());
            removal.expire(draft, accepted);
            answerOpen(draft, accepted);
        } else {
            OpenHeartbeats.of(draft, accepted)
                    .keySet()
                    .forEach(index -> draft.reply(index, GroupValidation.notFound(draft, type)));
        }
    }

    @Override
    public final void removeAll(GroupDraft draft, String detail) {
        removal.removeAll(draft, detail);
    }

    @Override
    public final Optional<GroupError> validateFetch(Group group, AdmitFetch fetch) {
        return CommitValidation.validate(group.typed(), fetch);
    }
}
