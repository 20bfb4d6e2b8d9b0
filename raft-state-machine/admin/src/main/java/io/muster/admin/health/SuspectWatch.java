package io.muster.admin.health;

import io.muster.admin.health.StallWatch.Stall;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.steering.Repair;
import io.muster.core.value.steering.Repairs;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.GroupLiveness;
import io.muster.rpc.proto.AdminWire.GroupLiveness.Suspicion;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Chooses the one member of a group that a restart may help, and says why the others should run on (ADR 37). Not thread-safe. */
final class SuspectWatch {
    /** How long a member that has dropped out stays the suspect. Its next process must not be taken for it. */
    private static final long DROPPED_OUT_MILLIS = 60_000;

    /** How long it waits for that turn. */
    private static final long MAX_QUEUED_MILLIS = 600_000;

    /** The longest time for which a member must be late before it counts as idle, however long the group's limit is. */
    private static final long MAX_MARGIN_MILLIS = 20_000;

    private static final String NOT_FIRST = "another member goes first";
    private static final String TRIED = "another member has stopped at the same offset";

    private Map<String, Idle> idle = Map.of();
    private final List<DroppedOut> droppedOut = new ArrayList<>();
    private long turnSinceMillis;
    private long previousMillis;

    /** The first suspect at each offset that has not changed since. The next owners are not restarted for that offset. */
    private final Map<UnitId, PartitionLag> blamed = new HashMap<>();

    private final Map<UnitId, UnderRepair> underRepair = new HashMap<>();

    private record UnderRepair(PartitionLag partition, GroupLiveness.Member member) {}

    /** A member that commits nothing, although records wait in these partitions. */
    private record Idle(GroupDetails.Member member, List<PartitionLag> partitions, OvertakenTime time) {
        boolean isOverdue(GroupLagResponse lag) {
            return time.millis() >= usualWaitMillis(partitions) + marginMillis(lag);
        }
    }

    private record DroppedOut(GroupLiveness.Member member, long atMillis) {}

    GroupLiveness onSample(
            String groupId,
            PartitionOwners owners,
            GroupLagResponse lag,
            StallWatch.Result found,
            RepairCommands repairs) {
        forgetBlame(owners, lag);
        followIdle(owners, lag, found);
        followRepairs(owners, repairs.group().repairs(), lag.getSampledAtMillis());
        Map<String, GroupLiveness.Member.Builder> members = new TreeMap<>();
        owners.readers().forEach(member -> members.put(member.getMemberId(), identityOf(member)));
        Optional<GroupLiveness.Member> gone = nextDroppedOut(members, lag.getSampledAtMillis());
        boolean hasSuspect = gone.isPresent();

        for (PartitionLag each : found.waiting()) {
            if (each.getStuck()) {
                members.computeIfPresent(
                        each.getMemberId(),
                        (_, member) ->
                                member.setExcuse("it is stuck, but nothing shows that the cause is in this member"));
            }
        }
        for (Stall stall : found.stalls()) {
            GroupLiveness.Member.Builder member = members.get(stall.lag().getMemberId());
            if (member != null && member.getSuspicion() == Suspicion.SUSPICION_UNSPECIFIED) {
                if (repairs.hasStepLeft(stall)) {
                    excuse(member, "a partition has stalled, and a repair comes first");
                    underRepair.put(
                            StallWatch.idOf(stall.lag()),
                            new UnderRepair(
                                    stall.lag(), member.clone().clearExcuse().build()));
                } else if (suspect(member, Suspicion.SUSPICION_STALLED, List.of(stall.lag()), hasSuspect)) {
                    hasSuspect = true;
                    // Its one restart answers for all that is stuck there.
                    found.waiting().stream()
                            .filter(each -> each.getStuck()
                                    && each.getMemberId().equals(stall.lag().getMemberId()))
                            .forEach(each -> blamed.putIfAbsent(StallWatch.idOf(each), each));
                }
            }
        }
        List<Idle> longestFirst = idle.values().stream()
                .filter(each -> each.time.millis() >= marginMillis(lag))
                .sorted(Comparator.comparingLong(each -> -each.time.millis()))
                .toList();
        for (Idle each : longestFirst) {
            GroupLiveness.Member.Builder member = members.get(each.member.getMemberId());
            if (member != null && member.getSuspicion() == Suspicion.SUSPICION_UNSPECIFIED) {
                hasSuspect |= suspect(
                        member.setIdleMillis(each.time.millis()),
                        Suspicion.SUSPICION_IDLE,
                        each.partitions,
                        hasSuspect);
            }
        }
        previousMillis = lag.getSampledAtMillis();
        GroupLiveness.Builder group = GroupLiveness.newBuilder()
                .setGroupId(groupId)
                .setTooEarly(lag.getPartitionsList().stream().noneMatch(PartitionLag::hasUsualWaitMillis));
        members.values().forEach(group::addMembers);
        gone.ifPresent(group::addMembers);
        return group.build();
    }

    /** Returns whether the member has become the suspect. */
    private boolean suspect(
            GroupLiveness.Member.Builder member, Suspicion why, List<PartitionLag> partitions, boolean hasOther) {
        if (wasTried(partitions) || hasOther) {
            excuse(member, wasTried(partitions) ? TRIED : NOT_FIRST);
            return false;
        }
        blame(partitions);
        member.setSuspicion(why).clearExcuse();
        return true;
    }

    private static void excuse(GroupLiveness.Member.Builder member, String text) {
        member.setExcuse(text).clearIdleMillis();
    }

    private void blame(List<PartitionLag> partitions) {
        partitions.forEach(each -> blamed.put(StallWatch.idOf(each), each));
    }

    private boolean wasTried(List<PartitionLag> partitions) {
        return partitions.stream()
                .anyMatch(each -> !blamed.getOrDefault(StallWatch.idOf(each), each)
                        .getMemberId()
                        .equals(each.getMemberId()));
    }

    /** A suspect that has lost the partition and is still in the group was not restarted. */
    private void forgetBlame(PartitionOwners owners, GroupLagResponse lag) {
        if (blamed.isEmpty() || !lag.getTrouble().isEmpty()) {
            return;
        }
        Map<UnitId, PartitionLag> now =
                lag.getPartitionsList().stream().collect(Collectors.toMap(StallWatch::idOf, each -> each));
        blamed.values().removeIf(then -> {
            PartitionLag same = now.get(StallWatch.idOf(then));
            return same == null
                    || same.getCommittedOffset() != then.getCommittedOffset()
                    || (!same.getMemberId().isEmpty()
                            && !same.getMemberId().equals(then.getMemberId())
                            && owners.isMember(then.getMemberId()));
        });
    }

    private void followIdle(PartitionOwners owners, GroupLagResponse lag, StallWatch.Result found) {
        long nowMillis = lag.getSampledAtMillis();
        Map<String, Idle> next = new TreeMap<>();
        found.waiting().stream()
                .filter(each -> !found.committing().contains(each.getMemberId()))
                .collect(Collectors.groupingBy(PartitionLag::getMemberId))
                .forEach((id, partitions) -> {
                    Optional<Idle> last = Optional.ofNullable(idle.get(id));
                    // What a member inherits when it is already overdue is not what has stopped it.
                    List<PartitionLag> causes = last.filter(each -> each.isOverdue(lag))
                            .map(Idle::partitions)
                            .orElse(partitions);
                    if (isKnown(causes)) {
                        long sinceMillis = causes.stream()
                                .mapToLong(PartitionLag::getStalledSinceMillis)
                                .min()
                                .orElseThrow();
                        OvertakenTime time = last.map(Idle::time)
                                .orElse(new OvertakenTime(0, Math.max(previousMillis, sinceMillis)))
                                .next(
                                        !found.committing().isEmpty(),
                                        StallWatch.afterMillis(lag, usualWaitMillis(causes)),
                                        nowMillis);
                        PartitionLag any = partitions.getFirst();
                        next.put(id, new Idle(owners.of(any.getTopic(), any.getPartition()), causes, time));
                    }
                });
        idle.forEach((id, last) -> {
            if (!owners.isMember(id) && last.isOverdue(lag) && !wasTried(last.partitions)) {
                blame(last.partitions);
                droppedOut.add(new DroppedOut(identityOf(last.member).build(), nowMillis));
            }
        });
        idle = next.isEmpty() ? Map.of() : next;
    }

    /** A member that a repair has driven out of the group may run on, and read nothing. */
    private void followRepairs(PartitionOwners owners, Repairs repairs, long nowMillis) {
        for (UnderRepair each : List.copyOf(underRepair.values())) {
            UnitId id = StallWatch.idOf(each.partition);
            boolean isGone = !owners.isMember(each.partition.getMemberId());
            Optional<Repair> repair = repairs.of(id);
            boolean hasFailed =
                    repair.filter(last -> last.stage() == Repair.Stage.FAILED).isPresent();
            if (isGone && hasFailed && droppedOut.stream().noneMatch(other -> other.member.equals(each.member))) {
                blame(List.of(each.partition));
                droppedOut.add(new DroppedOut(each.member, nowMillis));
            }
            if (isGone || hasFailed || repair.isEmpty()) {
                underRepair.remove(id);
            }
        }
    }

    /** A partition that has waited since before this leader's first sample may have had its restart already. */
    private static boolean isKnown(List<PartitionLag> partitions) {
        return partitions.stream().anyMatch(PartitionLag::hasUsualWaitMillis)
                && partitions.stream().allMatch(each -> each.hasUsualWaitMillis() || !each.getLagMillisIsLowerBound());
    }

    private static long marginMillis(GroupLagResponse lag) {
        return Math.min(MAX_MARGIN_MILLIS, lag.getStuckAfterMillis() / 3);
    }

    private static long usualWaitMillis(List<PartitionLag> partitions) {
        return partitions.stream()
                .mapToLong(PartitionLag::getUsualWaitMillis)
                .max()
                .orElse(0);
    }

    /** Those that have dropped out take turns, unless they are back. */
    private Optional<GroupLiveness.Member> nextDroppedOut(
            Map<String, GroupLiveness.Member.Builder> members, long nowMillis) {
        if (droppedOut.isEmpty()) {
            return Optional.empty();
        }
        DroppedOut first = droppedOut.getFirst();
        if (turnSinceMillis > 0 && nowMillis - turnSinceMillis >= DROPPED_OUT_MILLIS) {
            droppedOut.removeFirst();
        }
        var present = members.values().stream()
                .map(GroupLiveness.Member.Builder::build)
                .collect(Collectors.toSet());
        droppedOut.removeIf(each -> present.contains(each.member) || nowMillis - each.atMillis > MAX_QUEUED_MILLIS);
        if (turnSinceMillis == 0 || !droppedOut.contains(first)) {
            turnSinceMillis = droppedOut.isEmpty() ? 0 : nowMillis;
        }
        return droppedOut.stream()
                .findFirst()
                .map(each -> each.member.toBuilder()
                        .setSuspicion(Suspicion.SUSPICION_DROPPED_OUT)
                        .build());
    }

    private static GroupLiveness.Member.Builder identityOf(GroupDetails.Member member) {
        return GroupLiveness.Member.newBuilder()
                .setClientId(member.getClientId())
                .setClientHost(member.getClientHost())
                .setInstanceId(member.getInstanceId());
    }
}
