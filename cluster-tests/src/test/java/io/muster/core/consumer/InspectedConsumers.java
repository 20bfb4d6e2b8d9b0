package io.muster.core.consumer;

import io.muster.core.message.ConsumerGroupRecord.CurrentSet;
import io.muster.core.state.Group;

/** Compares a consumer group in a leader's memory with the one in its store, which lacks some steps (ADR 26). */
public final class InspectedConsumers {
    private InspectedConsumers() {}

    /** Only members' epochs may be behind, and none of a reconciled group. The next leader must accept all that this one does. */
    public static boolean canTakeOver(Group stored, Group inMemory) {
        if (!(stored.typed() instanceof ConsumerGroup log && inMemory.typed() instanceof ConsumerGroup leader)) {
            return false;
        }
        UnstoredSteps steps = new UnstoredSteps(log.unstored().reconciledEpoch(), false, log.assignmentEpoch());
        ConsumerGroup next = log.withUnstored(steps);
        ConsumerMembers members = log.members();
        for (ConsumerMember member : log.members().all()) {
            CurrentSet now = leader.members().index().current(member.id());
            int previous = now.previousMemberEpoch();
            boolean acceptsEpoch = now.memberEpoch() == member.epoch()
                    || (now.memberEpoch() > member.epoch()
                            && !leader.isReconciled()
                            && next.mayHaveGiven(member, now.memberEpoch()));
            boolean acceptsPrevious = previous == member.current().previousMemberEpoch()
                    || previous == member.epoch()
                    || next.mayHaveGiven(member, previous);
            if (!acceptsEpoch || !acceptsPrevious) {
                return false;
            }
            members = members.with(member.current().withEpochs(now.memberEpoch(), previous));
        }
        return stored.withTyped(next.withMembers(members)).equals(inMemory.withTyped(leader.withUnstored(steps)))
                && steps.reconciledEpoch() == leader.unstored().reconciledEpoch();
    }
}
