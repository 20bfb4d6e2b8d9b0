package io.muster.admin.health;

import io.muster.admin.health.StallWatch.Stall;
import io.muster.core.collection.Partitions;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.OperatorCommand.EndRepair;
import io.muster.core.message.OperatorCommand.RepairStall;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.steering.Repair;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.rpc.proto.AdminWire.PartitionLag.Progress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a sample into the commands that begin, continue and end a group's repairs. */
record RepairCommands(Group group, GroupLagResponse lag) {
    /** A sample with trouble leads to no step, because it may lack a partition that has no committed offset. */
    List<OperatorCommand> of(List<Stall> stalls) {
        return Stream.concat(
                        group.repairs().recent().stream()
                                .filter(repair -> repair.stage() != Repair.Stage.OVER)
                                .flatMap(repair -> end(repair).stream()),
                        stalls.stream()
                                .filter(stall -> stall.isFresh()
                                        && hasStepLeft(stall)
                                        && lag.getTrouble().isEmpty())
                                .limit(1)
                                .map(this::step))
                .toList();
    }

    boolean hasStepLeft(Stall stall) {
        return GroupConfigs.repairsStalls(group)
                && group.repairs().allow(StallWatch.idOf(stall.lag()), lag.getSampledAtMillis());
    }

    private Optional<OperatorCommand> end(Repair repair) {
        long offset = lag.getPartitionsList().stream()
                .filter(each -> each.getPartition() == repair.partition().number()
                        && each.getTopic().equals(repair.partition().key())
                        && each.hasCommittedOffset()
                        && each.getProgress() != Progress.PROGRESS_NOT_SUBSCRIBED)
                .mapToLong(PartitionLag::getCommittedOffset)
                .findFirst()
                .orElse(lag.getTrouble().isEmpty() ? -1 : repair.offset());
        return offset == repair.offset()
                ? Optional.empty()
                : Optional.of(new EndRepair(group.id(), repair.partition(), offset));
    }

    private OperatorCommand step(Stall stall) {
        Map<String, List<Integer>> uncommitted = lag.getPartitionsList().stream()
                .filter(each -> !each.hasCommittedOffset()
                        || !each.hasEndOffset()
                        || each.getCommittedOffset() < each.getLogStartOffset()
                        || each.getCommittedOffset() > each.getEndOffset())
                .collect(Collectors.groupingBy(
                        PartitionLag::getTopic, Collectors.mapping(PartitionLag::getPartition, Collectors.toList())));
        return new RepairStall(
                group.id(),
                group.typed().groupEpoch(),
                StallWatch.idOf(stall.lag()),
                stall.lag().getCommittedOffset(),
                stall.afterMillis(),
                stall.evidence(lag.getSampledAtMillis()),
                lag.getPartitionsList().stream()
                        .filter(PartitionLag::getStuck)
                        .map(PartitionLag::getMemberId)
                        .collect(Collectors.toSet()),
                Partitions.copyOf(uncommitted));
    }
}
