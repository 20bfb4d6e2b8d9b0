package io.muster.core.message;

import io.muster.core.value.TimerKey;
import io.muster.core.value.assignment.AssignorFailure;
import java.util.Optional;

/** Commands that Muster generates itself: timers, topic changes and the outcomes of effects. */
public sealed interface InternalCommand extends Command {
    /**
     * A timer fired.
     *
     * @param epoch the epoch that the timer was armed with; stale timers are ignored by the logic that armed them
     */
    record TimerFired(String groupId, TimerKey timer, int epoch) implements InternalCommand {}

    /**
     * A member's session timer has run down by a third, or by two.
     *
     * @param leftMillis until the timer fires; above 0
     */
    record MemberSilent(String groupId, String memberId, long leftMillis) implements InternalCommand {}

    /** A classic member that the log has as silent has committed, which counts as a heartbeat. */
    record MemberCommitted(String groupId, String memberId) implements InternalCommand {}

    /** The catalogue changed for a topic in which the group has an interest. */
    record TopicsChanged(String groupId) implements InternalCommand {}

    /**
     * The outcome of an {@link Effect.AskBrokers}.
     *
     * @param operation what was asked: a report of anything but the operation under way is stale
     */
    record BrokersAnswered(String groupId, BrokerOperation operation, BrokerOutcome outcome)
            implements InternalCommand {}

    /**
     * The outcome of an {@link Effect.ComputeTarget} or an {@link Effect.RunCustomAssignor}.
     *
     * @param target empty if the computation failed or its result is too large for the log
     * @param failure empty unless a custom assignor is the cause
     */
    record TargetComputed(
            String groupId, Optional<TargetComputation.ComputedTarget> target, Optional<AssignorFailure> failure)
            implements InternalCommand {
        public TargetComputed(String groupId, Optional<TargetComputation.ComputedTarget> target) {
            this(groupId, target, Optional.empty());
        }

        public static TargetComputed failed(String groupId, AssignorFailure failure) {
            return new TargetComputed(groupId, Optional.empty(), Optional.of(failure));
        }
    }

    /** The history of a deleted group may have passed its retention. */
    record HistoryExpired(String groupId) implements InternalCommand {}

    /**
     * The group was loaded by a new leader: arm its timers and see to its claim.
     *
     * @param claimDelayMillis how long the check of its claim waits, unless a request needs it earlier; 0 for no wait
     */
    record Loaded(String groupId, long claimDelayMillis) implements InternalCommand {}
}
