package io.muster.core.consumer;

import io.muster.core.message.ConsumerGroupRecord.CurrentSet;
import io.muster.core.state.Group;

/** How a consumer group in the log may differ from its leader's (ADR 26). */
public final class StoredConsumers {
    private StoredConsumers() {}

    /** Only members' epochs may be behind, none of a reconciled group, and the next leader must accept each that is. */
    public static boolean lacksOnlyUnstoredSteps(Group stored, Group atLeader) {
        if (!(stored.typed() instanceof ConsumerGroup log && atLeader.typed() instanceof ConsumerGroup leader)
                || log.unstored().reconciledEpoch() != leader.unstored().reconciledEpoch()) {
            return false;
        }
        ConsumerGroup loaded = log.withUnstored(new UnstoredSteps(0, false, log.assignmentEpoch()));
        ConsumerMembers members = log.members();
        for (ConsumerMember member : log.members().all()) {
            CurrentSet now = leader.members().index().current(member.id());
            if (now.memberEpoch() != member.epoch()
                    && (now.memberEpoch() < member.epoch()
                            || leader.isReconciled()
                            || !loaded.mayHaveGiven(member, now.memberEpoch()))) {
                return false;
            }
            members = members.with(member.current().withEpochs(now.memberEpoch(), now.previousMemberEpoch()));
        }
        return stored.withTyped(log.withMembers(members).withUnstored(leader.unstored()))
                .equals(atLeader);
    }
}
