package io.muster.core.consumer;

import io.muster.core.message.ConsumerGroupRecord.CurrentSet;
import io.muster.core.message.ConsumerGroupRecord.ReconciledSet;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;

/**
 * The steps in which a member gets a new epoch and keeps its assignment. Only the leader's memory has them, until one record stands for
 * all of them (ADR 26).
 *
 * @param reconciledEpoch that of the last {@link ReconciledSet}; 0 if there was none
 * @param any whether this leader has taken such a step since then; not stored
 * @param inheritedEpoch the highest epoch that an earlier leader may have handed out in such a step; not stored
 */
record UnstoredSteps(int reconciledEpoch, boolean any, int inheritedEpoch) {
    static final UnstoredSteps NONE = new UnstoredSteps(0, false, 0);

    /** A step never passes the assignment epoch, and that is stored before any member is told. */
    static void onLoaded(GroupDraft draft) {
        ConsumerGroup group = ConsumerGroup.of(draft);
        UnstoredSteps steps = group.unstored();
        draft.changeInMemory(
                group.withUnstored(new UnstoredSteps(steps.reconciledEpoch, steps.any, group.assignmentEpoch())));
    }

    /** See {@link ConsumerGroup#mayHaveGiven}. The start of a revocation is stored, and so is a step that stops short of the target. */
    boolean mayHaveGiven(GroupMember member, int epoch, int assignmentEpoch) {
        int previousEpoch = member.current().previousMemberEpoch();
        // A member whose last step was its join has had no epoch below its own.
        return takesPart(member)
                && epoch > (previousEpoch > 0 ? previousEpoch : member.epoch())
                && epoch <= inheritedEpoch
                && (epoch < assignmentEpoch || member.current().hasReached(member.target()));
    }

    /** Repeats the step in which an earlier leader gave the member this epoch, if there was one. Returns the member after it. */
    static ConsumerMember catchUp(GroupDraft draft, ConsumerMember member, int epoch) {
        return epoch > member.epoch() && ConsumerGroup.of(draft).mayHaveGiven(member, epoch)
                ? take(draft, member, member.current().withEpochs(epoch, member.epoch()))
                : member;
    }

    /** Takes the step if it needs no record. Returns the member after it, or else as it was. */
    static ConsumerMember takeIfUnstored(GroupDraft draft, ConsumerMember member, CurrentSet step) {
        CurrentSet current = member.current();
        boolean changesOnlyEpoch = step.memberEpoch() > member.epoch()
                && step.equals(current.withEpochs(step.memberEpoch(), member.epoch()));
        return changesOnlyEpoch && takesPart(member) && current.hasReached(member.target())
                ? take(draft, member, step)
                : member;
    }

    /** Records all steps at once when the last member has taken its own. */
    static void storeIfReconciled(GroupDraft draft) {
        ConsumerGroup group = ConsumerGroup.of(draft);
        if (group.unstored().any && group.isReconciled()) {
            draft.emit(new ReconciledSet(group.assignmentEpoch(), group.unstored().reconciledEpoch));
        }
    }

    /** The group after this record. Costs O(members), except at the leader that has emitted it. */
    static ConsumerGroup apply(ConsumerGroup group, ReconciledSet set) {
        ConsumerMembers members = group.members();
        if (!members.index().isReconciledTo(set.epoch())) {
            for (ConsumerMember member : group.members().all()) {
                // A member that is joining or away has no epoch.
                if (member.epoch() > 0 && member.epoch() < set.epoch() && !member.isClassic()) {
                    int previousEpoch = Math.max(member.epoch(), set.previousEpoch());
                    members = members.with(member.current().withEpochs(set.epoch(), previousEpoch));
                }
            }
        }
        return group.withMembers(members)
                .withUnstored(new UnstoredSteps(set.epoch(), false, group.unstored().inheritedEpoch));
    }

    private static boolean takesPart(GroupMember member) {
        return member.epoch() > 0 && !member.isClassic() && !member.current().isRevoking();
    }

    private static ConsumerMember take(GroupDraft draft, ConsumerMember member, CurrentSet step) {
        ConsumerGroup group = ConsumerGroup.of(draft);
        UnstoredSteps steps = group.unstored();
        draft.changeInMemory(group.withMembers(group.members().with(step))
                .withUnstored(new UnstoredSteps(steps.reconciledEpoch, true, steps.inheritedEpoch)));
        return new ConsumerMember(member.profile(), step, member.target());
    }
}
