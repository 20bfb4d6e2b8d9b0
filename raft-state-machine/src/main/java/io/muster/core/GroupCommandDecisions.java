package io.muster.core;

import io.muster.core.group.GroupLogic;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupInspection;
import io.muster.core.message.Response;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.GroupError;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Handles the commands common to all group types. Returns the logic that must conclude the decision, if any. */
record GroupCommandDecisions(GroupTypes types, ClaimRules claims, DraftedArrival drafted)
        implements GroupCommand.Handler<Optional<GroupLogic<?, ?>>> {
    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand.Describe describe) {
        if (drafted.group().id().isEmpty()) {
            drafted.refuse(GroupError.INVALID_GROUP_ID, "GroupId can't be empty.");
            return Optional.empty();
        }
        return done(logic -> {
            if (logic.type() == describe.type()) {
                drafted.reply(logic.describe(drafted.group(), drafted.draft().context()));
            } else {
                drafted.refuseOther(describe.type());
            }
        });
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand.Inspect inspect) {
        return done(logic -> {
            Group group = drafted.group();
            DecisionContext context = drafted.draft().context();
            drafted.reply(new GroupInspection(
                    logic.describe(group, context),
                    claims.describe(group, drafted.draft().memory()),
                    logic.describeWaits(group, context),
                    drafted.draft().wholeHistory()));
        });
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand.History command) {
        Group group = drafted.group();
        if (group.exists() || group.history().last().isPresent()) {
            drafted.reply(new Response.GroupHistory(drafted.draft().wholeHistory()));
        } else {
            drafted.refuseNotFound();
        }
        return Optional.empty();
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand.Delete delete) {
        return done(logic -> claims.delete(drafted.draft(), drafted.index(), drafted.arrival()));
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand.Release release) {
        return done(logic -> {
            if (logic.beginDowngrade(drafted.draft())) {
                drafted.reply(new Response.Done());
            } else {
                claims.release(drafted.draft(), drafted.index(), drafted.arrival());
            }
        });
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand.RemoveMembers remove) {
        return concluded(logic -> logic.removeMembers(drafted.draft(), drafted.index(), remove));
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand.ShortenSession shorten) {
        return concluded(logic -> logic.shortenSession(drafted.draft(), drafted.index(), shorten));
    }

    /** Writes the group's configs, then notifies the group type's logic. */
    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand.AlterConfigs alter) {
        GroupDraft draft = drafted.draft();
        Optional<String> error =
                GroupConfigs.validate(alter.changes(), draft.context().config());
        if (error.isPresent()) {
            drafted.refuse(GroupError.INVALID_CONFIG, error.get());
            return Optional.empty();
        }
        SortedMap<String, String> next = new TreeMap<>(draft.group().configs());
        alter.changes().forEach((name, value) -> {
            next.remove(name);
            value.ifPresent(set -> next.put(name, set.trim()));
        });
        drafted.reply(new Response.Done());
        if (alter.validateOnly() || next.equals(draft.group().configs())) {
            return Optional.empty();
        }
        draft.emit(new CommonRecord.ConfigsSet(next));
        Optional<GroupLogic<?, ?>> logic = types.of(draft.group());
        logic.ifPresent(some -> some.onConfigsChanged(draft));
        return logic;
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand.DescribeConfigs describe) {
        drafted.reply(new Response.Configs(drafted.group().configs()));
        return Optional.empty();
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand.Freeze freeze) {
        return done(logic -> logic.freeze(drafted.draft(), drafted.index(), freeze));
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(GroupCommand.Thaw thaw) {
        return done(logic -> logic.thaw(drafted.draft(), drafted.index()));
    }

    /** Runs the step if the group exists; otherwise refuses the command. */
    private Optional<GroupLogic<?, ?>> concluded(Consumer<GroupLogic<?, ?>> step) {
        Optional<GroupLogic<?, ?>> logic = types.of(drafted.group());
        logic.ifPresentOrElse(step, drafted::refuseNotFound);
        return logic;
    }

    /** Like {@link #concluded}, for a step that leaves nothing to conclude. */
    private Optional<GroupLogic<?, ?>> done(Consumer<GroupLogic<?, ?>> step) {
        concluded(step);
        return Optional.empty();
    }
}
