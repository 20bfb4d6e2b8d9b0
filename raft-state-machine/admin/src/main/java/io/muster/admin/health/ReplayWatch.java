package io.muster.admin.health;

import io.muster.admin.health.MemberProgress.Sampled;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import java.util.List;

/**
 * Estimates the lag of partitions without a committed offset while a group reads its other partitions from the beginning. The estimate is needed because
 * clients do not send their {@code auto.offset.reset}, and librdkafka commits only partitions that it has read. Not thread-safe.
 */
final class ReplayWatch {
    private boolean replays;
    private long confirmedAtMillis;

    void onSample(List<Sampled> partitions, StallLimit limit, long nowMillis) {
        List<Sampled> committed = partitions.stream()
                .filter(each -> each.progress().hasAdvanced())
                .toList();
        if (committed.stream()
                .anyMatch(each -> each.waits().last().leavesUndated() && (replays || isNearStart(each.lag())))) {
            replays = true;
            confirmedAtMillis = nowMillis;
        } else if (nowMillis - confirmedAtMillis >= (committed.isEmpty() ? limit.extendedMillis() : limit.millis())) {
            replays = false;
        }
        if (replays) {
            partitions.forEach(each -> each.progress().estimateFromLogStart(each.lag(), nowMillis));
        }
    }

    /** Whether the lag exceeds a quarter of the log. A group that began at the end can be behind too, but rarely by that much. */
    private static boolean isNearStart(PartitionLag.Builder lag) {
        return lag.getLag() > (lag.getEndOffset() - lag.getLogStartOffset()) / 4;
    }
}
