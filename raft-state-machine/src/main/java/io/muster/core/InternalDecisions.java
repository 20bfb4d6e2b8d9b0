package io.muster.core;

import io.muster.core.group.GroupLogic;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.value.Claim;
import io.muster.core.value.HistoryEntry;
import java.util.Optional;
import java.util.function.Consumer;

/** Handles internal commands. Returns the logic that must conclude the decision, if any. */
record InternalDecisions(GroupTypes types, ClaimRules claims, DraftedArrival drafted)
        implements InternalCommand.Handler<Optional<GroupLogic<?, ?>>> {
    @Override
    public Optional<GroupLogic<?, ?>> on(InternalCommand.TimerFired fired) {
        return switch (fired.timer().kind()) {
            case CLAIM_HEARTBEAT, CLAIM_RETRY, CLAIM_RELEASE, CLAIM_EARLY_FENCE, CLAIM_SETTLE -> {
                claims.onTimer(drafted.draft(), fired.timer().kind());
                yield Optional.empty();
            }
            case SESSION, REBALANCE, JOIN, SYNC, INITIAL_DELAY, INTERNAL_TOPICS, PENDING_MOVES, THAW ->
                typed(logic -> logic.onTimer(drafted.draft(), fired));
            case WAIT_DEADLINE -> Optional.empty();
        };
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(InternalCommand.MemberSilent silent) {
        return typed(logic -> logic.onMemberSilent(drafted.draft(), silent));
    }

    /** The heartbeats that wait for topics are decided on together with this. */
    @Override
    public Optional<GroupLogic<?, ?>> on(InternalCommand.TopicsChanged changed) {
        return typed(logic -> {});
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(InternalCommand.ClaimReported reported) {
        if (claims.onReport(drafted.draft(), reported, drafted.arrival().arrivedAtMillis())) {
            types.of(drafted.group())
                    .ifPresent(logic -> logic.removeAll(drafted.draft(), "others may have had the group upstream"));
        }
        return Optional.empty();
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(InternalCommand.TargetComputed computed) {
        return typed(logic -> logic.onTargetComputed(drafted.draft(), computed));
    }

    @Override
    public Optional<GroupLogic<?, ?>> on(InternalCommand.Loaded loaded) {
        claims.onLoaded(drafted.draft(), loaded);
        return typed(logic -> logic.onLoaded(drafted.draft()));
    }

    /** Only the leader checks the retention against its clock; replicas just apply the record. */
    @Override
    public Optional<GroupLogic<?, ?>> on(InternalCommand.HistoryExpired expired) {
        Group group = drafted.group();
        Optional<HistoryEntry> last = group.history().last();
        if (group.exists() || !(group.claim() instanceof Claim.None) || last.isEmpty()) {
            return Optional.empty();
        }
        DecisionContext context = drafted.draft().context();
        if (last.get().atMillis() + context.config().retention().historyMillis()
                <= drafted.draft().clock().wallMillis()) {
            drafted.draft().emit(new CommonRecord.HistoryForgotten());
        }
        return Optional.empty();
    }

    private Optional<GroupLogic<?, ?>> typed(Consumer<GroupLogic<?, ?>> step) {
        Optional<GroupLogic<?, ?>> logic = types.of(drafted.group());
        logic.ifPresent(step);
        return logic;
    }
}
