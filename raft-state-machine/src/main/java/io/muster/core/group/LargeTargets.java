package io.muster.core.group;

import io.muster.core.message.Effect;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.TargetComputation;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.LeaderMemory.LargeTarget;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.CoordinatorConfig;
import java.util.Optional;
import java.util.function.Supplier;

/** Computes large targets in the background, one at a time per group, and checks the results. */
public final class LargeTargets {
    /** Placing and recording one partition or task costs about as much as comparing it with this many members. */
    private static final int MIN_MEMBERS = 100;

    /** A group's config cannot keep a target above this size on the shard's thread. */
    private static final long MAX_SIZE_IN_PLACE = 2L * CoordinatorConfig.DEFAULT_LARGE_TARGET_SIZE;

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
     * members keep their targets until the group epoch changes.
     *
     * @param units the number of partitions or tasks to assign
     */
    public static boolean offloadIfLarge(
            GroupDraft draft, long units, Supplier<? extends TargetComputation> computation) {
        boolean staysInPlace = !GroupConfigs.offloadsAssignor(draft.group()) && size(draft, units) <= MAX_SIZE_IN_PLACE;
        if (!isLarge(draft, units) || staysInPlace) {
            return false;
        }
        int groupEpoch = draft.group().typed().groupEpoch();
        LargeTarget target = draft.memory().largeTarget();
        if (target.computingEpoch() == 0 && target.failedEpoch() != groupEpoch) {
            draft.remember(draft.memory().withLargeTarget(new LargeTarget(groupEpoch, 0)));
            draft.effect(new Effect.ComputeTarget(draft.group().id(), computation.get()));
        }
        return true;
    }

    /** The computed target, unless it is stale: a newer one is in force, or the group has been deleted since. */
    public static Optional<TargetAssignment<?>> take(GroupDraft draft, InternalCommand.TargetComputed command) {
        int underWay = draft.memory().largeTarget().computingEpoch();
        TypedGroup group = draft.group().typed();
        int givenUp = command.target().isPresent() ? 0 : underWay;
        draft.remember(draft.memory().withLargeTarget(new LargeTarget(0, givenUp)));
        return command.target()
                .filter(target -> target.groupEpoch() == underWay
                        && group.assignmentEpoch() < underWay
                        && underWay <= group.groupEpoch())
                .map(target -> (TargetAssignment<?>) target);
    }
}
