package io.muster.core.group;

import io.muster.core.group.MemberRemoval.EpochRaise;
import io.muster.core.message.Arrival;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.Durations;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.member.MemberNames;
import io.muster.core.value.member.MemberOrigin;
import io.muster.core.value.steering.Constraint;
import io.muster.core.value.steering.Constraint.Kind;
import io.muster.core.value.steering.ConstraintRequest;
import io.muster.core.value.steering.Constraints;
import io.muster.core.value.steering.PartitionScope;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sets and ends an operator's constraints on the target assignment (ADR 23). A pause divides the present target anew, without the
 * assignor. A drain makes a new target due.
 *
 * @param advanceEpochs adds one to the group epoch and to the assignment epoch, so a target that is due stays due
 */
public record Steering(
        EpochRaise epoch, Consumer<GroupDraft> advanceEpochs, Function<Group, TargetParking<?>> parking) {
    private static final String TIME_WAS_UP = ": the time was up";

    /** Why the group cannot take one more constraint. */
    public static Optional<Refused> refusal(GroupDraft draft, ConstraintRequest request) {
        return ConstraintValidation.ofRequest(
                request, draft.group().constraints().all());
    }

    public Response pause(GroupDraft draft, OperatorCommand.Pause command) {
        Optional<Refused> refusal = ConstraintValidation.ofPause(draft, command);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        draft.group().constraints().ofKind(Kind.PAUSE).stream()
                .filter(earlier -> earlier.scope().equals(command.scope()))
                .forEach(earlier -> ConstraintRecords.end(draft, earlier));
        Constraint pause = addPause(draft, Kind.PAUSE, command.scope(), command.request());
        draft.history(Reason.PAUSED, "", pause.partitionsText() + describe(pause.terms(), "until resumed"));
        return new Response.Done();
    }

    public Response resume(GroupDraft draft, OperatorCommand.Resume command) {
        Optional<Refused> refusal = ConstraintValidation.ofResume(draft.group(), command.scope());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (ConstraintRecords.narrow(draft, Kind.PAUSE, pause -> pause.without(command.scope()))) {
            applyPauses(draft);
            draft.history(
                    Reason.RESUMED, "", command.scope().text() + ", by " + ConstraintRecords.name(command.setBy()));
        }
        return new Response.Done();
    }

    /** Pauses partitions for a seek or a repair, which writes its own history. Returns the id for {@link #release}. */
    public long hold(GroupDraft draft, Kind kind, PartitionScope scope, ConstraintRequest request) {
        return addPause(draft, kind, scope, request).id();
    }

    /** Ends such a pause, unless it has ended already. */
    public void release(GroupDraft draft, long id) {
        draft.group()
                .constraints()
                .byId()
                .find(id)
                .filter(constraint -> constraint.kind() == Kind.SEEK || constraint.kind() == Kind.REPAIR)
                .ifPresent(held -> endPause(draft, held));
    }

    /** The members that have one of these partitions or are giving it up, static members that are away too. Costs O(partitions). */
    public List<GroupMember> holders(Group group, BiPredicate<String, Integer> partitions) {
        TargetParking<?> targets = parking.apply(group);
        return group.typed().members().all().stream()
                .filter(member -> !targets.heldAmong(member, partitions).isEmpty())
                .map(GroupMember.class::cast)
                .toList();
    }

    private Constraint addPause(GroupDraft draft, Kind kind, PartitionScope scope, ConstraintRequest request) {
        Constraint pause = Constraint.onPartitions(
                ConstraintRecords.nextId(draft), kind, scope, ConstraintRecords.terms(draft, request));
        ConstraintRecords.add(draft, pause);
        applyPauses(draft);
        return pause;
    }

    private void endPause(GroupDraft draft, Constraint pause) {
        ConstraintRecords.end(draft, pause);
        applyPauses(draft);
    }

    /** The new epoch tells a commit from before a pause from one after it. */
    private void applyPauses(GroupDraft draft) {
        if (parking.apply(draft.group()).splitAll(draft)) {
            advanceEpochs.accept(draft);
        }
    }

    /** Members that are drained already get the new terms. */
    public Response drain(GroupDraft draft, OperatorCommand.Drain command) {
        List<MemberOrigin> found = MemberSelection.find(draft.group(), command.members());
        Optional<Refused> refusal = ConstraintValidation.ofDrain(draft, command, found);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        SortedSet<String> ids = idsOf(found);
        boolean isRenewal = draft.group().constraints().draining().containsAll(ids);
        Constraint drain = Constraint.onMembers(
                ConstraintRecords.nextId(draft), ids, ConstraintRecords.terms(draft, command.request()));
        ConstraintRecords.narrow(draft, Kind.DRAIN, earlier -> earlier.withoutMembers(ids));
        ConstraintRecords.add(draft, drain);
        String detail = describe(draft, ids) + describe(drain.terms(), "until it leaves");
        if (isRenewal) {
            draft.history(Reason.DRAINING, "", detail);
        } else {
            epoch.raise(draft, Reason.DRAINING, "", detail);
        }
        return new Response.Done();
    }

    public Response undrain(GroupDraft draft, OperatorCommand.Undrain command) {
        List<MemberOrigin> found = MemberSelection.find(draft.group(), command.members());
        SortedSet<String> ids = idsOf(found);
        draft.group().constraints().quarantined().stream()
                .filter(id -> command.members().isEmpty()
                        || id.equals(command.members().name()))
                .forEach(ids::add);
        if (ids.isEmpty() && !command.members().isEmpty()) {
            return ConstraintValidation.ofSelection(draft.group(), command.members(), found)
                    .orElseThrow();
        }
        String why = ", by " + ConstraintRecords.name(command.setBy());
        Quarantines.end(draft, epoch, ids, why);
        ids.retainAll(draft.group().constraints().draining());
        if (!ids.isEmpty()) {
            endDrain(draft, ids, why);
        }
        return new Response.Done();
    }

    private void endDrain(GroupDraft draft, SortedSet<String> ids, String why) {
        ConstraintRecords.narrow(draft, Kind.DRAIN, drain -> drain.withoutMembers(ids));
        epoch.raise(draft, Reason.DRAIN_ENDED, "", describe(draft, ids) + why);
    }

    /**
     * A static member has taken its predecessor's place. The predecessor's drain has ended with it, so the successor needs its share.
     *
     * @param before the constraints while the predecessor was in the group
     */
    public void onReplaced(GroupDraft draft, Constraints before, String predecessorId, String successorId) {
        if (before.all().stream().anyMatch(drain -> drain.memberIds().contains(predecessorId))) {
            epoch.raise(draft, Reason.DRAIN_ENDED, successorId, "it has restarted");
        }
    }

    void endIfDue(GroupDraft draft, Collection<Arrival> accepted) {
        for (Constraint constraint : ConstraintRecords.expired(draft, accepted)) {
            if (constraint.isDrain()) {
                endDrain(draft, constraint.memberIds(), TIME_WAS_UP);
            } else if (constraint.kind() == Kind.QUARANTINE) {
                Quarantines.end(draft, epoch, constraint.memberIds(), TIME_WAS_UP);
            } else {
                endPause(draft, constraint);
                draft.history(Reason.RESUMED, "", constraint.partitionsText() + TIME_WAS_UP);
            }
        }
    }

    private static SortedSet<String> idsOf(List<MemberOrigin> members) {
        return members.stream().map(MemberOrigin::memberId).collect(Collectors.toCollection(TreeSet::new));
    }

    static String describe(GroupDraft draft, SortedSet<String> memberIds) {
        return HistoryMessages.abbreviated(memberIds.stream()
                .map(id -> MemberNames.of(draft.findMember(id).orElseThrow().origin()))
                .toList());
    }

    private static String describe(Constraint.Terms terms, String unbounded) {
        return ", by " + terms.setBy() + ", "
                + (terms.isBounded() ? "for " + Durations.text(terms.durationMillis()) : unbounded)
                + (terms.note().isEmpty() ? "" : ": " + terms.note());
    }
}
