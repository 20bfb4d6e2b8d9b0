package io.muster.core;

import io.muster.core.group.GroupLogic;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.GroupError;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/** Decides on offset requests: the group type validates them, and the claim admits them. */
record CommitDecisions(GroupTypes types, ClaimRules claims, DraftedArrival drafted)
        implements CommitCommand.Handler<Optional<GroupLogic<?, ?>>> {
    @Override
    public Optional<GroupLogic<?, ?>> on(CommitCommand.Admit admit) {
        return ifValid(
                logic -> logic.validateCommit(drafted.group(), admit),
                () -> claims.admitCommit(drafted.draft(), drafted.index(), drafted.arrival(), admit));
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(CommitCommand.AdmitFetch fetch) {
        return ifValid(
                logic -> logic.validateFetch(drafted.group(), fetch),
                () -> claims.admitFetch(drafted.draft(), drafted.index()));
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(CommitCommand.Settled settled) {
        claims.onSettled(drafted.draft(), drafted.index(), settled);
        return Optional.empty();
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(CommitCommand.AdmitDelete delete) {
        Optional<GroupLogic<?, ?>> logic = types.of(drafted.group());
        if (logic.isEmpty()) {
            drafted.reply(new Response.CommitRefused(GroupError.GROUP_ID_NOT_FOUND, false));
            return Optional.empty();
        }
        TreeSet<String> allowed = new TreeSet<>(delete.topics());
        TypedGroup group = drafted.group().typed();
        boolean anyMayBeRead =
                group.migration().hasMembersElsewhere(group.members().size());
        allowed.removeIf(topic -> anyMayBeRead || logic.get().consumes(drafted.group(), topic));
        if (allowed.isEmpty()
                || claims.allowsOffsetDelete(drafted.draft(), drafted.index(), drafted.arrival(), delete)) {
            drafted.reply(new Response.TopicsAllowed(allowed));
        }
        return Optional.empty();
    }

    /** Runs the claim's step unless the group type refuses the request. */
    private Optional<GroupLogic<?, ?>> ifValid(
            Function<GroupLogic<?, ?>, Optional<GroupError>> validate, Runnable step) {
        types.of(drafted.group())
                .flatMap(validate)
                .ifPresentOrElse(error -> drafted.reply(new Response.CommitRefused(error, true)), step);
        return Optional.empty();
    }
}
