package io.muster.core.group;

import io.muster.core.group.Conflicts.Operation;
import io.muster.core.group.MemberRemoval.EpochRaise;
import io.muster.core.message.Arrival;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.InternalCommand.TimerFired;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.value.Durations;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerKey;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.member.MemberOrigin;
import io.muster.core.value.steering.FreezeState;
import io.muster.core.value.steering.FreezeState.Terms;
import io.muster.core.value.steering.FreezeState.Vacancy;
import java.util.Collection;
import java.util.Optional;

/**
 * Begins and ends freezes, and notes who comes and goes meanwhile. {@link FrozenTarget} computes the assignments
 * (ADR 9).
 */
public final class Freezes {
    private static final TimerKey TIMER = new TimerKey(TimerKey.Kind.THAW, "");
    private static final int MAX_NOTE_LENGTH = 200;

    private Freezes() {}

    /** Freezes the group or renews its freeze, and answers. */
    public static void freeze(GroupDraft draft, int index, OperatorCommand.Freeze command) {
        Optional<Refused> refusal = refusal(draft, command);
        if (refusal.isPresent()) {
            draft.reply(index, refusal.get());
            return;
        }
        String detail = (draft.group().freeze().isFrozen() ? "renewed for " : "for ")
                + Durations.text(command.durationMillis())
                + (command.keepsLost() ? ", lost members too" : "")
                + (command.note().isEmpty() ? "" : ": " + command.note());
        draft.emit(new CommonRecord.FreezeSet(
                new Terms(draft.clock().wallMillis(), command.durationMillis(), command.keepsLost(), command.note())));
        draft.history(Reason.FROZEN, "", detail);
        draft.arm(TIMER, command.durationMillis(), 0);
        draft.reply(index, new Response.Done());
    }

    private static Optional<Refused> refusal(GroupDraft draft, OperatorCommand.Freeze command) {
        if (command.durationMillis() < 1 || command.durationMillis() > FreezeState.MAX_MILLIS) {
            return Refused.because(
                    GroupError.INVALID_REQUEST,
                    "A freeze must have a duration of at most " + Durations.text(FreezeState.MAX_MILLIS) + ".");
        }
        if (command.note().length() > MAX_NOTE_LENGTH) {
            return Refused.because(
                    GroupError.INVALID_REQUEST, "The note may have at most " + MAX_NOTE_LENGTH + " characters.");
        }
        Group group = draft.group();
        return Conflicts.refusal(Operation.FREEZE, group)
                .or(() -> group.typed().isEmpty() && !group.freeze().isFrozen()
                        ? ConstraintValidation.invalid(
                                "Group " + group.id() + " has no members, so there is no assignment to keep.")
                        : Optional.empty());
    }

    static void thaw(GroupDraft draft, EpochRaise epoch, String detail) {
        if (!draft.group().freeze().isFrozen()) {
            return;
        }
        draft.emit(new CommonRecord.FreezeEnded());
        draft.cancel(TIMER);
        if (draft.group().typed().isEmpty()) {
            draft.history(Reason.THAWED, "", detail);
        } else {
            epoch.raise(draft, Reason.THAWED, "", detail);
        }
    }

    /** Either clock ends a freeze: the wall clock may jump back, and timers start anew after a pause of the machine. */
    static void thawIfDue(GroupDraft draft, EpochRaise epoch, Collection<Arrival> accepted) {
        Optional<Terms> terms = draft.group().freeze().terms();
        if (terms.isEmpty()) {
            return;
        }
        boolean fired = accepted.stream()
                .anyMatch(arrival -> arrival.command() instanceof TimerFired timer
                        && timer.timer().equals(TIMER));
        if ((fired && !draft.arms(TIMER))
                || !draft.clock().isBeforeWall(terms.get().untilMillis())) {
            thaw(draft, epoch, "the time was up");
        }
    }

    /** A new leader waits for the rest of the freeze, and never for longer than the whole of it. */
    static void onLoaded(GroupDraft draft) {
        draft.group().freeze().terms().ifPresent(terms -> {
            long leftMillis = terms.untilMillis() - draft.clock().wallMillis();
            draft.arm(TIMER, Math.max(0, Math.min(leftMillis, terms.durationMillis())), 0);
        });
    }

    /** Lets a new member of a frozen group wait for a vacancy. */
    public static void onJoin(GroupDraft draft, String memberId) {
        if (draft.group().freeze().isFrozen()) {
            draft.emit(new CommonRecord.NewcomerSet(
                    draft.findMember(memberId).orElseThrow().origin().stableId(), true));
        }
    }

    /** Keeps the target of a member that is about to be removed, if the freeze covers the reason. */
    static void onRemoval(GroupDraft draft, GroupMember member, Reason reason) {
        FreezeState freeze = draft.group().freeze();
        if (freeze.terms().isEmpty()) {
            return;
        }
        MemberOrigin origin = member.origin();
        if (freeze.newcomers().containsKey(origin.stableId())) {
            draft.emit(new CommonRecord.NewcomerSet(origin.stableId(), false));
        } else if (covers(freeze.terms().get(), member, reason)) {
            TaskAssignment share = draft.group()
                    .constraints()
                    .wholeTarget(member.id(), member.assignments(draft.group()).target());
            // An idle stream thread needs its own place back, or it would take the tasks of another process.
            if (!share.isEmpty() || !origin.processId().isEmpty()) {
                draft.emit(new CommonRecord.VacancySet(
                        new Vacancy(origin, draft.clock().wallMillis(), share)));
            }
        }
    }

    /** A static member that left for a while did so on purpose, even if its session has ended since. */
    private static boolean covers(Terms terms, GroupMember member, Reason reason) {
        if (reason == Reason.SESSION_EXPIRED || reason == Reason.REVOCATION_TIMED_OUT) {
            return terms.keepsLost() || member.hasLeftTemporarily();
        }
        return reason == Reason.LEFT;
    }

    /** Closes the vacancies that an adopted target has assigned. The freeze may have changed since the target was computed. */
    static void onTargetAdopted(GroupDraft draft, FrozenTarget.Filled filled) {
        FreezeState freeze = draft.group().freeze();
        filled.vacancies().stream()
                .filter(freeze.vacancies()::containsKey)
                .forEach(id -> draft.emit(new CommonRecord.VacancyClosed(id)));
        filled.newcomers().stream()
                .filter(freeze.newcomers()::containsKey)
                .forEach(id -> draft.emit(new CommonRecord.NewcomerSet(id, false)));
    }
}
