package io.muster.core.consumer;

import io.muster.core.assignor.partition.PartitionAssignor;
import io.muster.core.collection.Partitions;
import io.muster.core.group.Conflicts;
import io.muster.core.group.Conflicts.Operation;
import io.muster.core.group.Eligibility;
import io.muster.core.group.Steering;
import io.muster.core.limit.ClientText;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.OperatorCommand.EndRepair;
import io.muster.core.message.OperatorCommand.RepairStall;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.member.MemberNames;
import io.muster.core.value.steering.Constraint;
import io.muster.core.value.steering.ConstraintRequest;
import io.muster.core.value.steering.PartitionScope;
import io.muster.core.value.steering.Repair;
import io.muster.core.value.steering.Repair.Stage;
import io.muster.core.value.topic.TopicInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Repairs a partition that the sampler has found stalled (ADR 37). It goes back to its member, then to one other member, and then nowhere.
 * No other partition changes hands, except those that {@code range} keeps with it.
 */
record StallRepairs(GroupDraft draft) {
    /** An eager member restarts all its partitions, so one step may cure several. They need time to show it. */
    private static final long STEP_GAP_MILLIS = 20_000;

    private static final ConstraintRequest HOLD = new ConstraintRequest("Muster", 0, "it has stalled");
    private static final int MAX_TEXT_LENGTH = 1_000;

    /** Does nothing while the group is busy with something else. The next sample asks again. */
    void onStall(RepairStall stall) {
        Optional<Repair> earlier = group().repairs().of(stall.partition());
        if (!mayAct(stall)
                || earlier.filter(repair -> repair.offset() != stall.offset()).isPresent()) {
            return;
        }
        members().stream()
                .filter(member -> has(member.held(), stall.partition()))
                .findFirst()
                .ifPresent(owner ->
                        earlier.ifPresentOrElse(repair -> goOn(repair, owner, stall), () -> begin(owner, stall)));
    }

    private boolean mayAct(RepairStall stall) {
        return GroupConfigs.repairsStalls(group())
                && group().typed().groupEpoch() == stall.groupEpoch()
                && group().repairs().allow(stall.partition(), nowMillis())
                && group().repairs().recent().stream()
                        .noneMatch(each -> each.awaitsRevocation()
                                || (each.stage() != Stage.OVER
                                        && Math.abs(nowMillis() - each.atMillis()) < STEP_GAP_MILLIS))
                && Conflicts.allow(Operation.MOVE, group())
                && Steering.refusal(draft, HOLD).isEmpty();
    }

    private void begin(ConsumerMember owner, RepairStall stall) {
        Repair repair =
                new Repair(stall.partition(), stall.offset(), Stage.TAKING, owner.id(), stall.afterMillis(), 0, "");
        Partitions<String> one =
                Partitions.of(stall.partition().key(), stall.partition().number());
        Optional<String> risk = risk(owner, one, stall);
        if (risk.isPresent()) {
            note(repair, Stage.FAILED, owner.id(), stall.evidence() + " It is not repaired, because " + risk.get());
        } else {
            ConsumerGroupEpoch.STEERING.hold(draft, Constraint.Kind.REPAIR, PartitionScope.of(one), HOLD);
            note(repair, Stage.TAKING, owner.id(), stall.evidence() + " It is taken from " + name(owner) + ".");
        }
    }

    private void goOn(Repair repair, ConsumerMember owner, RepairStall stall) {
        if (!owner.id().equals(repair.memberId())) {
            note(
                    repair,
                    Stage.FAILED,
                    owner.id(),
                    stall.evidence()
                            + " Two members have stalled there, so the likely cause is the record at that offset, or one soon after it.");
            return;
        }
        PartitionAssignor assignor = ConsumerTargetAssignments.assignorOf(draft);
        Partitions<String> unit = unitOf(owner, stall.partition(), ConsumerLayout.isRange(assignor));
        Optional<ConsumerMember> other = otherThan(owner, unit, stall);
        Optional<String> refusal = assignor.isCustom()
                ? Optional.of("the group's custom assignor may rely on who has it.")
                : repair.stage() == Stage.MOVED
                        ? Optional.of("a rebalance has already undone that once.")
                        : other.isEmpty() ? Optional.of("none can take it.") : risk(owner, unit, stall);
        if (refusal.isPresent()) {
            note(
                    repair,
                    Stage.FAILED,
                    owner.id(),
                    stall.evidence() + " Handing it back did not help. It goes to no other member, because "
                            + refusal.get());
            return;
        }
        ConsumerMember taker = other.orElseThrow();
        ConsumerParking parking = new ConsumerParking(group());
        Partitions<UUID> moved =
                NamedPartitions.of(draft).byId(new TaskAssignment(unit, Partitions.none(), Partitions.none()));
        parking.setTarget(draft, owner, parking.whole(owner).minus(moved));
        parking.setTarget(draft, taker, parking.whole(taker).plus(moved));
        ConsumerGroupEpoch.advanceBoth(draft);
        note(
                repair,
                Stage.MOVING,
                owner.id(),
                stall.evidence() + " It moves from " + name(owner) + " to " + name(taker) + ".");
    }

    /** The partition, and those of the owner that must stay co-partitioned with it. */
    private Partitions<String> unitOf(ConsumerMember owner, UnitId partition, boolean isRange) {
        int size = sizeOf(partition.key());
        return new ConsumerParking(group())
                .inputsOf(owner)
                .filter((topic, number) -> number == partition.number()
                        && (topic.equals(partition.key()) || (isRange && sizeOf(topic) == size)));
    }

    private int sizeOf(String topic) {
        return Optional.ofNullable(group().topicBasis().get(topic))
                .map(TopicInfo::partitions)
                .orElse(0);
    }

    /** The eligible member that has the fewest partitions. */
    private Optional<ConsumerMember> otherThan(ConsumerMember owner, Partitions<String> unit, RepairStall stall) {
        Eligibility eligibility = new Eligibility(group(), stall.stuckMembers());
        return members().stream()
                .filter(member ->
                        eligibility.mayMove(owner, member, unit.byKey().keySet()))
                .filter(member -> risk(member, Partitions.none(), stall).isEmpty())
                .min(Comparator.comparingInt(member -> member.target().size()));
    }

    /**
     * Why it could lose records if the member gave up these partitions. Their next owner would apply its {@code auto.offset.reset} to one
     * without a usable offset. An eager member gives up all that it has.
     */
    private Optional<String> risk(ConsumerMember member, Partitions<String> taken, RepairStall stall) {
        boolean isEager = member.isClassic() && !member.classic().protocols().equals(List.of("cooperative-sticky"));
        Partitions<String> revoked =
                isEager ? NamedPartitions.of(draft).named(member.held()).active() : taken;
        return Optional.of(revoked.intersect(stall.uncommitted()))
                .filter(unsafe -> !unsafe.isEmpty())
                .map(unsafe ->
                        "the member would give up " + PartitionScope.of(unsafe).text()
                                + " without a usable committed offset, and might skip records there. The group config "
                                + GroupConfigs.CONSUMER_START_OFFSET + "=latest gives each partition an offset.");
    }

    /** Ends the wait for a revocation. */
    void advance() {
        for (Repair repair : group().repairs().recent()) {
            if (repair.awaitsRevocation()) {
                ConsumerGroup.of(draft)
                        .members()
                        .find(repair.memberId())
                        .ifPresentOrElse(member -> onMember(repair, member), () -> onRemoved(repair));
            }
        }
    }

    /** A member that must give a partition up can have it in its target again after another rebalance. */
    private void onMember(Repair repair, ConsumerMember member) {
        if (repair.stage() == Stage.TAKING && !has(member.held(), repair.partition())) {
            release();
            draft.history(Reason.REPAIRING, repair.memberId(), repair.partitionName() + " is handed back.");
            store(repair.at(Stage.HANDED_BACK, nowMillis(), repair.text()));
        } else if (repair.stage() == Stage.MOVING
                && (!has(member.held(), repair.partition()) || has(member.target(), repair.partition()))) {
            store(repair.at(Stage.MOVED, nowMillis(), repair.text()));
        }
    }

    private void onRemoved(Repair repair) {
        if (repair.stage() == Stage.TAKING) {
            release();
        }
        note(
                repair,
                Stage.FAILED,
                repair.memberId(),
                repair.partitionName() + " stalled at offset " + repair.offset()
                        + ", and its member was gone before it had given the partition up. Muster tries nothing more at that offset.");
    }

    private void release() {
        group().constraints()
                .ofKind(Constraint.Kind.REPAIR)
                .forEach(held -> ConsumerGroupEpoch.STEERING.release(draft, held.id()));
    }

    /** Only a client's commit shows that a repair has helped. A seek may have set the offset too. */
    void onOffsetChanged(EndRepair end) {
        Optional<Repair> found = group().repairs()
                .of(end.partition())
                .filter(repair -> repair.offset() != end.offset() && !repair.awaitsRevocation());
        if (found.isEmpty()) {
            return;
        }
        Repair repair = found.get();
        boolean wasSought = group().seek()
                .filter(seek -> seek.partitions()
                                .contains(end.partition().key(), end.partition().number())
                        && (seek.isRunning() || seek.endedAtMillis() >= repair.atMillis()))
                .isPresent();
        if (repair.stage() != Stage.FAILED && end.offset() > repair.offset() && !wasSought) {
            note(
                    repair,
                    Stage.OVER,
                    "",
                    repair.partitionName() + " is repaired: its offset has gone from " + repair.offset() + " to "
                            + end.offset() + ".");
            return;
        }
        store(repair.at(Stage.OVER, nowMillis(), ""));
        if (repair.stage() != Stage.FAILED) {
            draft.history(
                    Reason.REPAIR_ENDED,
                    "",
                    "The offset of " + repair.partitionName()
                            + " was reset or is no longer in use, which ends its repair.");
        }
    }

    private void note(Repair repair, Stage next, String memberId, String text) {
        Repair changed = repair.at(next, nowMillis(), ClientText.truncate(text, MAX_TEXT_LENGTH));
        store(changed);
        draft.history(changed.awaitsRevocation() ? Reason.REPAIRING : Reason.REPAIR_ENDED, memberId, text);
    }

    private void store(Repair repair) {
        draft.emit(new CommonRecord.RepairsSet(group().repairs().with(repair)));
    }

    private boolean has(Partitions<UUID> some, UnitId partition) {
        TopicInfo topic = group().topicBasis().get(partition.key());
        return topic != null && some.contains(topic.id(), partition.number());
    }

    private static String name(ConsumerMember member) {
        return MemberNames.label(member.origin());
    }

    private List<ConsumerMember> members() {
        return ConsumerGroup.of(draft).members().all();
    }

    private Group group() {
        return draft.group();
    }

    private long nowMillis() {
        return draft.clock().wallMillis();
    }
}
