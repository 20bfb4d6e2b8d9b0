package io.muster.core.claim;

import io.muster.core.group.CommitValidation;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.state.ClaimProgress.Wanted;
import io.muster.core.state.CommitLedger;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.state.MemberConnections;
import io.muster.core.value.TimerChange;
import java.util.List;
import java.util.Optional;

/**
 * A member's commits on the connection that the log has on record for them (ADR 30). Its earlier commits are settled, fenced, or ahead on
 * the same connection, so such a commit need not wait for a new leader's fence. It changes only the ledger, so it needs no decision either.
 */
public final class RoutineCommits {
    private RoutineCommits() {}

    /** All that a decision on the command would have given. */
    public record Result(Response response, CommitLedger commits, List<TimerChange> timers) {}

    /** Empty if the command needs a decision. The group must have no earlier command that is unanswered. */
    public static Optional<Result> answer(Group group, LeaderMemory memory, Command command, long nowMillis) {
        if (command instanceof CommitCommand.Admit admit
                && isRoutine(group, memory, admit)
                && CommitValidation.validate(group, memory, admit).isEmpty()
                && !mayUndoSeek(group, admit)) {
            CommitCommand.Admit granted = Admissions.granted(group, memory, admit);
            CommitLedger next = memory.commits().with(admit.admissionId(), Admissions.of(granted, nowMillis));
            Response admitted = Admissions.response(group, memory, granted);
            // Only a decision is weighed.
            return next.isUsualFor(group)
                    ? Optional.of(new Result(admitted, next, AdmissionTimeouts.of(granted)))
                    : Optional.empty();
        }
        if (command instanceof CommitCommand.Settled settled
                && !(settled.claimRefused() && memory.commits().inFlight().containsKey(settled.admissionId()))
                && settled.producer().isEmpty()
                && isAtRest(group, memory)) {
            return Optional.of(
                    new Result(new Response.Done(), memory.commits().without(settled.admissionId()), List.of()));
        }
        if (command instanceof CommitCommand.AdmitFetch fetch
                && group.exists()
                && CommitValidation.validate(group.typed(), fetch).isEmpty()) {
            return Optional.of(new Result(new Response.Done(), memory.commits(), List.of()));
        }
        return Optional.empty();
    }

    /** A seek that is done still refuses commits of other members' partitions for a while. */
    private static boolean mayUndoSeek(Group group, CommitCommand.Admit admit) {
        return group.seek().isPresent()
                && group.typed()
                        .find(admit.memberId())
                        .filter(member -> admit.partitions().stream().allMatch(member.heldOrUnread(group)))
                        .isEmpty();
    }

    /** For a valid commit, whether it may be admitted whatever the ledger holds or lacks. */
    static boolean isRoutine(Group group, LeaderMemory memory, CommitCommand.Admit admit) {
        return isAtRest(group, memory) && MemberConnections.isOnlyOneOnRecord(group, memory.connections(), admit);
    }

    /** Nothing waits for the ledger to change. */
    private static boolean isAtRest(Group group, LeaderMemory memory) {
        ClaimPhase phase = ClaimPhase.of(group, memory);
        return (phase == ClaimPhase.HELD || phase == ClaimPhase.INHERITED)
                && memory.claim().wanted() == Wanted.NOTHING
                && memory.claim().deletion().isEmpty()
                && !group.isSeeking()
                && memory.deletedTopics().unchecked().isEmpty()
                && !group.typed().migration().isUnderWay();
    }
}
