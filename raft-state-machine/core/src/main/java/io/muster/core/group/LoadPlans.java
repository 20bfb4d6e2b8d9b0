package io.muster.core.group;

import io.muster.core.assignor.task.TaskAssignors;
import io.muster.core.group.Conflicts.Operation;
import io.muster.core.load.Layout;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigUpdates;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import io.muster.core.value.assignment.Assignor;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Stores the plans of a group that is assigned by load (ADR 31). */
public final class LoadPlans {
    private LoadPlans() {}

    /** What the group's next target is computed from; empty if its assignor decides alone. A freeze cancels the moves. */
    public static LoadPlan inForce(Group group, DecisionContext context, Assignor assignor) {
        if (!GroupConfigs.balancesLoad(group, context) || assignor.isCustom()) {
            return LoadPlan.NONE;
        }
        return group.freeze().isFrozen() ? new LoadPlan(group.loadPlan().weights(), List.of()) : group.loadPlan();
    }

    /** Why the assignor rules out assignment by load; empty if it does not. Muster cannot know what a custom one promises. */
    public static String conflict(Assignor assignor) {
        return assignor.isCustom() ? "the group uses the custom assignor " + assignor.name() : "";
    }

    /** The {@link Layout#obstacle} that groups of every type can have. Costs O(members). */
    public static String obstacle(Group group, Assignor assignor) {
        return assignor.isCustom() ? conflict(assignor) : obstacle(group);
    }

    private static String obstacle(Group group) {
        return Conflicts.refusal(Operation.MOVE, group).map(Refused::message).orElse("");
    }

    /**
     * Why these valid changes cannot turn assignment by load on; empty if they can, or do not. A group without members here has chosen
     * no partition assignor yet, so it may get the config in advance, as before a migration.
     */
    public static Optional<String> validate(
            GroupDraft draft, GroupLogic<?, ?> consumers, Map<String, Optional<String>> changes) {
        Map<String, String> next = GroupConfigUpdates.changed(draft.group(), changes);
        for (GroupType type : GroupType.values()) {
            String name = GroupConfigs.loadBalancing(type);
            if (Boolean.parseBoolean(next.get(name))
                    && !Boolean.parseBoolean(draft.group().configs().get(name))) {
                String conflict = conflict(draft, type, next, consumers);
                if (!conflict.isEmpty()) {
                    return Optional.of(name + " cannot be turned on, because " + conflict + ".");
                }
            }
        }
        return Optional.empty();
    }

    /** Members vote for a partition assignor, and a config names the task assignor. */
    private static String conflict(
            GroupDraft draft, GroupType type, Map<String, String> configs, GroupLogic<?, ?> logic) {
        CoordinatorConfig config = draft.context().config();
        if (!config.loadBalancing().isSampled()) {
            return "the group's leader measures no load (health.enabled is false)";
        }
        if (type == GroupType.STREAMS) {
            String name = GroupConfigs.STREAMS_ASSIGNOR_NAME;
            return conflict(TaskAssignors.of(config)
                    .chosen(configs.getOrDefault(name, GroupConfigs.defaultText(name, config))));
        }
        return draft.group().is(type) && !draft.group().typed().isEmpty() ? logic.loadConflict(draft) : "";
    }

    /** Moves make a new target due. Weights alone wait for the next rebalance, and leave earlier moves pending. */
    public static Response apply(GroupDraft draft, GroupLogic<?, ?> logic, OperatorCommand.BalanceLoad command) {
        String refusal = refusal(draft, logic, command);
        if (!refusal.isEmpty()) {
            return new Refused(GroupError.INVALID_REQUEST, "The plan does not apply, because " + refusal + ".");
        }
        LoadPlan plan = command.plan();
        if (plan.moves().isEmpty()) {
            store(draft, new LoadPlan(plan.weights(), draft.group().loadPlan().moves()));
        } else {
            store(draft, plan);
            logic.steering().epoch().raise(draft, Reason.LOAD_MOVED, "", command.reason());
        }
        return new Response.Done();
    }

    /** Joins, leaves, pauses and drains show in the group epoch. Freezes, configs and a static member's restart do not. */
    private static String refusal(GroupDraft draft, GroupLogic<?, ?> logic, OperatorCommand.BalanceLoad command) {
        Group group = draft.group();
        if (!GroupConfigs.balancesLoad(group, draft.context())) {
            return "the group is not assigned by load";
        }
        List<LoadMove> moves = command.plan().moves();
        if (group.typed().isEmpty()
                || group.typed().groupEpoch() != command.groupEpoch()
                || moves.stream()
                        .flatMap(move -> Stream.of(move.from(), move.to()))
                        .anyMatch(id -> draft.findMember(id).isEmpty())) {
            return "the group has changed since the sample";
        }
        String conflict = conflict(draft, logic.type(), group.configs(), logic);
        return conflict.isEmpty() && !moves.isEmpty() ? obstacle(group) : conflict;
    }

    /** Moves nothing: the assignor takes over at the next rebalance. */
    public static void forgetIfOff(GroupDraft draft) {
        if (!GroupConfigs.balancesLoad(draft.group(), draft.context())) {
            store(draft, LoadPlan.NONE);
        }
    }

    /** The node's default may have been turned off since the plan was stored. */
    static void onTargetAdopted(GroupDraft draft, List<LoadMove> movesLeft) {
        forgetIfOff(draft);
        LoadPlan plan = draft.group().loadPlan();
        if (!plan.isEmpty() && !plan.moves().equals(movesLeft)) {
            store(draft, new LoadPlan(plan.weights(), movesLeft));
        }
    }

    /** The next members read the same partitions, but may run on other machines. */
    static void onEmptied(GroupDraft draft) {
        LoadWeights weights = draft.group().loadPlan().weights();
        store(draft, new LoadPlan(new LoadWeights(weights.byKey(), new TreeMap<>()), List.of()));
    }

    private static void store(GroupDraft draft, LoadPlan plan) {
        if (!plan.equals(draft.group().loadPlan())) {
            draft.emit(new CommonRecord.LoadPlanSet(plan));
        }
    }
}
