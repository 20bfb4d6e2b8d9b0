package io.muster.core.group;

import io.muster.core.group.MemberRemoval.EpochRaise;
import io.muster.core.load.Layout;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.GroupError;
import io.muster.core.value.assignment.Assignor;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import java.util.List;

/** Stores the plans of a group that is assigned by load (ADR 31). */
public final class LoadPlans {
    private LoadPlans() {}

    /** What the group's next target is computed from; empty if its assignor decides alone. */
    public static LoadPlan inForce(Group group, DecisionContext context, Assignor assignor) {
        return GroupConfigs.balancesLoad(group, context) && !assignor.isCustom() ? group.loadPlan() : LoadPlan.NONE;
    }

    /** The {@link Layout#obstacle} that groups of every type can have. Costs O(members). */
    public static String obstacle(Group group, Assignor assignor) {
        if (assignor.isCustom()) {
            return "the group uses the custom assignor " + assignor.name();
        }
        if (group.freeze().isFrozen()) {
            return "the group is frozen";
        }
        if (group.isSeeking()) {
            return "a seek is under way";
        }
        if (group.typed().migration().isUnderWay()) {
            return "the group is changing its protocol";
        }
        int epoch = group.typed().groupEpoch();
        return group.typed().members().all().stream().allMatch(member -> member.isReconciledTo(epoch))
                ? ""
                : "the group is rebalancing";
    }

    /** Moves make a new target due. Weights alone wait for the next rebalance. */
    public static Response apply(GroupDraft draft, EpochRaise epoch, OperatorCommand.BalanceLoad command) {
        Group group = draft.group();
        if (!GroupConfigs.balancesLoad(group, draft.context())
                || group.typed().groupEpoch() != command.groupEpoch()
                || group.freeze().isFrozen()) {
            return new Refused(GroupError.INVALID_REQUEST, "The group has changed since the plan was made.");
        }
        draft.emit(new CommonRecord.LoadPlanSet(command.plan()));
        if (!command.plan().moves().isEmpty()) {
            epoch.raise(draft, Reason.LOAD_MOVED, "", command.reason());
        }
        return new Response.Done();
    }

    static void onTargetAdopted(GroupDraft draft, List<LoadMove> movesLeft) {
        LoadPlan plan = draft.group().loadPlan();
        if (!plan.weights().byKey().isEmpty() && !plan.moves().equals(movesLeft)) {
            draft.emit(new CommonRecord.LoadPlanSet(new LoadPlan(plan.weights(), movesLeft)));
        }
    }
}
