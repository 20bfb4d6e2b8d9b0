package io.muster.core.group;

import io.muster.core.message.Effect;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.TargetComputation;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.LargeTarget;
import io.muster.core.state.LargeTarget.AssignorRetry;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.Backoff;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.assignment.Assignor;
import io.muster.core.value.assignment.AssignorFailure;
import java.util.Optional;
import java.util.function.Supplier;

/** Computes large targets, and all those of custom assignors, in the background, one at a time per group, and checks the results. */
public final class LargeTargets {
    /** How many times a partition or task counts if it is placed by weight. */
    public static final long COST_BY_WEIGHT = 25;

    /** Placing and recording one partition or task costs about as much as comparing it with this many members. */
    private static final int MIN_MEMBERS = 100;

    /** A group's config cannot keep a target above this size on the shard's thread. */
    private static final long MAX_SIZE_IN_PLACE = 2L * CoordinatorConfig.DEFAULT_LARGE_TARGET_SIZE;

    private static final Backoff RETRY = new Backoff(1_000, 30_000);

    private LargeTargets() {}

    /** Whether assigning this many partitions or tasks would hold up the shard's thread. */
    public static boolean isLarge(GroupDraft draft, long units) {
        return size(draft, units) > draft.context().config().largeTargetSize();
    }

    private static double size(GroupDraft draft, long units) {
        return (double) Math.max(draft.group().typed().members().size(), MIN_MEMBERS) * units;
    }

    /**
     * Returns whether the target belongs in the background, and if so starts its computation unless one is running. After a failure,
     * members keep their targets until the group epoch changes, or a custom assignor's back-off is over.
     *
     * @param units the number of partitions or tasks to assign
     */
    public static boolean offloadIfNeeded(
            GroupDraft draft, Assignor assignor, long units, Supplier<? extends TargetComputation> computation) {
        forgetOtherAssignor(draft, assignor);
        boolean staysInPlace = !GroupConfigs.offloadsAssignor(draft.group()) && size(draft, units) <= MAX_SIZE_IN_PLACE;
        if (!assignor.isCustom() && (!isLarge(draft, units) || staysInPlace)) {
            return false;
        }
        String groupId = draft.group().id();
        int groupEpoch = draft.group().typed().groupEpoch();
        LargeTarget target = draft.memory().largeTarget();
        Optional<AssignorRetry> retry = target.retry();
        if (target.computingEpoch() != 0
                || target.failedEpoch() == groupEpoch
                || (retry.isPresent() && draft.clock().isBefore(retry.get().dueMillis()))) {
            return true;
        }
        remember(draft, new LargeTarget(groupEpoch, 0, assignor.isCustom() ? assignor.name() : "", retry));
        boolean timedOut = retry.isPresent() && retry.get().last().reason() == AssignorFailure.Reason.TIMEOUT;
        draft.effect(
                assignor.isCustom()
                        ? new Effect.RunCustomAssignor(groupId, assignor, computation.get(), timedOut)
                        : new Effect.ComputeTarget(groupId, computation.get()));
        return true;
    }

    /** A group that turns to another assignor does not wait for the last one's back-off. */
    private static void forgetOtherAssignor(GroupDraft draft, Assignor assignor) {
        LargeTarget last = draft.memory().largeTarget();
        if (last.retry().isPresent() && !last.assignor().equals(assignor.name())) {
            remember(draft, new LargeTarget(last.computingEpoch(), 0, last.assignor(), Optional.empty()));
        }
    }

    /** The computed target, unless it is stale: a newer one is in force, or the group has been deleted since. */
    public static Optional<TargetAssignment<?>> take(GroupDraft draft, InternalCommand.TargetComputed command) {
        if (command.failure().isPresent()) {
            onFailure(draft, command.failure().get());
            return Optional.empty();
        }
        int underWay = draft.memory().largeTarget().computingEpoch();
        TypedGroup group = draft.group().typed();
        int givenUp = command.target().isPresent() ? 0 : underWay;
        remember(draft, new LargeTarget(0, givenUp, "", Optional.empty()));
        return command.target()
                .filter(target -> target.groupEpoch() == underWay
                        && group.assignmentEpoch() < underWay
                        && underWay <= group.groupEpoch())
                .map(target -> (TargetAssignment<?>) target);
    }

    private static void onFailure(GroupDraft draft, AssignorFailure failure) {
        LargeTarget before = draft.memory().largeTarget();
        if (before.computingEpoch() == 0) {
            return;
        }
        int failures = before.retry().map(AssignorRetry::failures).orElse(0) + 1;
        AssignorRetry retry = new AssignorRetry(
                failure,
                failures,
                before.retry()
                        .map(AssignorRetry::sinceWallMillis)
                        .orElse(draft.clock().wallMillis()),
                draft.clock().nowMillis() + RETRY.delayMillis(failures));
        remember(draft, new LargeTarget(0, 0, before.assignor(), Optional.of(retry)));
    }

    private static void remember(GroupDraft draft, LargeTarget next) {
        draft.remember(draft.memory().withLargeTarget(next));
    }
}
