package io.muster.admin.health;

import io.muster.admin.facts.Phrases;
import io.muster.core.value.Durations;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.steering.Repair;
import io.muster.core.value.steering.Repairs;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.rpc.proto.AdminWire.PartitionLag.Progress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds a group's stalled partitions: those that are stuck while their member goes on committing others (ADR 37). It keeps state only for
 * partitions that wait for a commit. Not thread-safe.
 */
public final class StallWatch {
    private static final int USUAL_WAITS = 3;

    private Map<Wait, OvertakenTime> waits = Map.of();
    private long previousMillis;

    /** The count begins again when any of this changes. */
    private record Wait(UnitId partition, long offset, String memberId, long repairedAtMillis) {}

    /**
     * @param afterMillis how long the partition had to wait to count as stalled
     * @param isFresh whether its member has committed in this very sample
     */
    public record Stall(PartitionLag lag, long afterMillis, boolean isFresh) {
        String evidence(long nowMillis) {
            return Phrases.partition(lag) + " has stalled at offset " + lag.getCommittedOffset()
                    + ". Records have waited there for " + Durations.text(nowMillis - lag.getStalledSinceMillis())
                    + ", while its member committed other partitions.";
        }
    }

    /**
     * @param committing the members that have committed since the previous sample
     * @param waiting the partitions in which readable records have waited for their owner since then
     */
    public record Result(Set<String> committing, List<PartitionLag> waiting, List<Stall> stalls) {}

    public Result onSample(GroupLagResponse lag, Repairs repairs) {
        long nowMillis = lag.getSampledAtMillis();
        Result result = new Result(new HashSet<>(), new ArrayList<>(), new ArrayList<>());
        for (PartitionLag each : lag.getPartitionsList()) {
            if (each.getMemberId().isEmpty()) {
                continue;
            }
            if (each.getCommittedAtMillis() > previousMillis) {
                result.committing.add(each.getMemberId());
            } else if (waitsForOwner(each)) {
                result.waiting.add(each);
            }
        }
        Map<Wait, OvertakenTime> next = new HashMap<>();
        for (PartitionLag each : result.waiting) {
            Optional<Repair> repair = repairs.of(idOf(each))
                    .filter(open -> open.offset() == each.getCommittedOffset() && open.stage() != Repair.Stage.FAILED);
            if (!each.hasUsualWaitMillis() && repair.isEmpty()) {
                continue;
            }
            long afterMillis = Math.max(
                    afterMillis(lag, each.getUsualWaitMillis()),
                    repair.map(Repair::afterMillis).orElse(0L));
            Wait wait = new Wait(
                    idOf(each),
                    each.getCommittedOffset(),
                    each.getMemberId(),
                    repair.map(Repair::atMillis).orElse(0L));
            long sinceMillis = Math.max(previousMillis, Math.max(each.getStalledSinceMillis(), wait.repairedAtMillis));
            boolean commits = result.committing.contains(each.getMemberId());
            OvertakenTime time =
                    waits.getOrDefault(wait, new OvertakenTime(0, sinceMillis)).next(commits, afterMillis, nowMillis);
            next.put(wait, time);
            // A failed repair must not begin the count again, because the probe is due at once.
            next.put(new Wait(wait.partition, wait.offset, wait.memberId, 0), time);
            if (time.millis() >= afterMillis && each.getProgress() == Progress.PROGRESS_STUCK) {
                result.stalls.add(new Stall(each, afterMillis, commits));
            }
        }
        waits = next.isEmpty() ? Map.of() : next;
        previousMillis = nowMillis;
        return result;
    }

    /** Half as long again as the limit for stuck partitions, so that alerts and {@code pools check} see a stall before it is repaired. */
    static long afterMillis(GroupLagResponse lag, long usualWaitMillis) {
        return Math.max(lag.getStuckAfterMillis() * 3 / 2, USUAL_WAITS * usualWaitMillis);
    }

    static UnitId idOf(PartitionLag partition) {
        return new UnitId(partition.getTopic(), partition.getPartition());
    }

    /** The last offset before an open transaction may be a marker. */
    private static boolean waitsForOwner(PartitionLag partition) {
        long readable = PartitionProgress.readableEnd(partition, partition.getCommittedOffset());
        return partition.hasStalledSinceMillis()
                && partition.hasCommittedOffset()
                && !partition.getMayHoldNoRecords()
                && (readable == partition.getEndOffset() || readable > partition.getCommittedOffset() + 1)
                && switch (partition.getProgress()) {
                    case PROGRESS_OK,
                            PROGRESS_BEHIND,
                            PROGRESS_FALLING_BEHIND,
                            PROGRESS_CATCHING_UP,
                            PROGRESS_AWAITING_COMMIT,
                            PROGRESS_STUCK -> true;
                    default -> false;
                };
    }
}
