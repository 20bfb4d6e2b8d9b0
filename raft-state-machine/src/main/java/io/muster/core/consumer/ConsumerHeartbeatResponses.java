package io.muster.core.consumer;

import io.muster.core.group.GroupValidation;
import io.muster.core.group.MemberSteps;
import io.muster.core.message.Arrival;
import io.muster.core.message.ConsumerGroupRecord.CurrentSet;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import java.util.Optional;

/** Moves members that sent heartbeats towards their targets, and answers them. */
record ConsumerHeartbeatResponses(ConsumerReconciler steps) {
    /** Answers one heartbeat, or leaves it to wait for a partition that is about to be free. */
    void answer(GroupDraft draft, int index, Arrival arrival, ConsumerHeartbeat heartbeat) {
        Optional<ConsumerMember> found = ConsumerGroup.of(draft).members().find(heartbeat.memberId());
        if (found.isEmpty()) {
            draft.reply(index, GroupValidation.unknownMember(draft, heartbeat.memberId()));
            return;
        }
        ConsumerMember before = found.get();
        PartitionReconciliation.Step step = steps.next(draft, before, heartbeat.ownedPartitions());
        boolean waits = step.withheld()
                && arrival.mayWait()
                && !heartbeat.joins()
                && ConsumerReconciler.hasSameProfileAsBefore(draft, before);
        if (MemberSteps.take(draft, index, before, step.current(), waits)) {
            draft.reply(index, answer(draft, heartbeat, before, step.current()));
        }
    }

    private static ConsumerHeartbeatResponse answer(
            GroupDraft draft, ConsumerHeartbeat heartbeat, ConsumerMember before, CurrentSet after) {
        boolean sendsAssignment = heartbeat.joins()
                || heartbeat.isFull()
                || heartbeat.repeated()
                || !after.assigned().equals(before.current().assigned());
        return new ConsumerHeartbeatResponse(
                after.memberId(),
                after.memberEpoch(),
                draft.config(GroupConfigs.CONSUMER_HEARTBEAT_INTERVAL),
                sendsAssignment ? after.assigned() : null,
                PatternSubscriptions.toResolve(draft));
    }
}
