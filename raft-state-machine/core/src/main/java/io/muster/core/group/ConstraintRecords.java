package io.muster.core.group;

import io.muster.core.collection.Partitions;
import io.muster.core.limit.ClientText;
import io.muster.core.message.Arrival;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.value.TimerKey;
import io.muster.core.value.steering.Constraint;
import io.muster.core.value.steering.ConstraintRequest;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Records constraints, and keeps their timers. */
final class ConstraintRecords {
    private static final int MAX_NAME_LENGTH = 200;

    private ConstraintRecords() {}

    /** The history's sequence keeps a timer of an ended constraint from meeting a new one with its id. */
    static long nextId(GroupDraft draft) {
        long last = draft.group().constraints().byId().floorKey(Long.MAX_VALUE).orElse(0L);
        return Math.max(last + 1, draft.group().history().nextSequence());
    }

    static Constraint.Terms terms(GroupDraft draft, ConstraintRequest request) {
        return new Constraint.Terms(
                name(request.setBy()), draft.clock().wallMillis(), request.durationMillis(), request.note());
    }

    /** Who has asked, as it is stored. */
    static String name(String setBy) {
        return setBy.isEmpty() ? "an operator" : ClientText.truncate(setBy, MAX_NAME_LENGTH);
    }

    static void add(GroupDraft draft, Constraint constraint) {
        draft.emit(new CommonRecord.ConstraintSet(constraint));
        if (constraint.terms().isBounded()) {
            draft.arm(timerOf(constraint), constraint.terms().durationMillis(), 0);
        }
    }

    static void end(GroupDraft draft, Constraint constraint) {
        draft.emit(new CommonRecord.ConstraintEnded(constraint.id()));
        if (constraint.terms().isBounded()) {
            draft.cancel(timerOf(constraint));
        }
    }

    /** Narrows the constraints of a kind, ends those of which nothing is left, and returns whether any changed. */
    static boolean narrow(GroupDraft draft, Constraint.Kind kind, UnaryOperator<Constraint> narrowing) {
        int before = draft.recordCount();
        for (Constraint constraint : draft.group().constraints().ofKind(kind)) {
            Constraint left = narrowing.apply(constraint);
            if (left.isVoid()) {
                end(draft, constraint);
            } else if (!left.equals(constraint)) {
                draft.emit(new CommonRecord.ConstraintSet(left));
            }
        }
        return draft.recordCount() > before;
    }

    /** Takes members that are about to be removed out of their drains and quarantines, all at once, because a record names all its members. */
    static void endDrainsOf(GroupDraft draft, List<? extends GroupMember> members) {
        if (!draft.group().constraints().isEmpty()) {
            Set<String> ids = members.stream().map(GroupMember::id).collect(Collectors.toSet());
            UnaryOperator<Constraint> without =
                    each -> ids.stream().anyMatch(each.memberIds()::contains) ? each.withoutMembers(ids) : each;
            narrow(draft, Constraint.Kind.DRAIN, without);
            narrow(draft, Constraint.Kind.QUARANTINE, without);
        }
    }

    static void dropParked(GroupDraft draft, String memberId) {
        if (draft.group().constraints().parked().containsKey(memberId)) {
            draft.emit(new CommonRecord.ParkedSet(memberId, Partitions.none()));
        }
    }

    /** A new leader waits for the rest of each constraint, and never for longer than the whole of it. */
    static void onLoaded(GroupDraft draft) {
        for (Constraint constraint : draft.group().constraints().all()) {
            Constraint.Terms terms = constraint.terms();
            if (terms.isBounded()) {
                long leftMillis = terms.untilMillis() - draft.clock().wallMillis();
                draft.arm(timerOf(constraint), Math.max(0, Math.min(leftMillis, terms.durationMillis())), 0);
            }
        }
    }

    /** As with a freeze, either clock ends a constraint (ADR 9). */
    static List<Constraint> expired(GroupDraft draft, Collection<Arrival> accepted) {
        if (draft.group().constraints().isEmpty()) {
            return List.of();
        }
        Set<TimerKey> fired = new HashSet<>();
        for (Arrival arrival : accepted) {
            if (arrival.command() instanceof InternalCommand.TimerFired timer) {
                fired.add(timer.timer());
            }
        }
        return draft.group().constraints().all().stream()
                .filter(constraint -> constraint.terms().isBounded())
                .filter(constraint -> fired.contains(timerOf(constraint))
                        || !draft.clock().isBeforeWall(constraint.terms().untilMillis()))
                .toList();
    }

    private static TimerKey timerOf(Constraint constraint) {
        return new TimerKey(TimerKey.Kind.CONSTRAINT_END, Long.toString(constraint.id()));
    }
}
