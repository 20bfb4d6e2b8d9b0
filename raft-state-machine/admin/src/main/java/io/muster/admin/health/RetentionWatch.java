package io.muster.admin.health;

import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.rpc.proto.AdminWire.PartitionLag.Retention;

/** Detects when retention is about to delete, or has deleted, records of one partition that a group has not committed. Not thread-safe. */
final class RetentionWatch {
    /** How long a loss is reported. A consumer resets its position at once, so the offsets show the loss only briefly. */
    private static final long REPORTED_MILLIS = 600_000;

    private long logStart = Long.MAX_VALUE;
    private boolean movedWhileLate;

    /** The number of offsets that were deleted unread. A loss that only one sample shows may not be reported yet. */
    private long deleted;

    private boolean wasOvertaken;
    private boolean idleAtEnd;

    /** The member that let records wait too long, or empty. When those records expire its lag is 0, which must not count as evidence that it works. */
    private String lateOwner = "";

    private long reportUntilMillis;

    /** Counts the offsets that were deleted unread. Call this before {@link #describe}, and before raising the first waiting offset to the log start. */
    void countDeleted(PartitionLag.Builder lag, long firstWaiting) {
        if (lag.hasCommittedOffset() && lag.getLogStartOffset() > firstWaiting) {
            long from = firstWaiting == lag.getCommittedOffset() + 1 ? lag.getCommittedOffset() : firstWaiting;
            // A loss that is already known is not counted again when a consumer commits records that it fetched before
            // they were deleted.
            deleted += Math.max(0, lag.getLogStartOffset() - (wasOvertaken ? Math.max(from, logStart) : from));
            idleAtEnd = false;
        }
    }

    /** @param late whether the oldest uncommitted record has waited for at least {@code health.stuckAfter} */
    void describe(PartitionLag.Builder lag, boolean late, long nowMillis) {
        if (!lag.hasLogStartOffset() || !lag.hasCommittedOffset()) {
            return;
        }
        // Kafka Streams purges the committed records of a repartition topic, possibly between the reads of the
        // committed offset and of the log start.
        boolean exposed = late && !lag.getTopic().endsWith("-repartition");
        movedWhileLate = exposed && (movedWhileLate || lag.getLogStartOffset() > logStart);
        logStart = lag.getLogStartOffset();
        boolean overtaken = deleted > 0 && logStart > lag.getCommittedOffset();
        if (!overtaken) {
            lateOwner = exposed ? lag.getMemberId() : "";
        }
        boolean hasNewOwner = !lag.getMemberId().isEmpty() && !lag.getMemberId().equals(lateOwner);
        idleAtEnd = overtaken && (idleAtEnd || (lag.getLag() == 0 && hasNewOwner));
        if (idleAtEnd) {
            reportUntilMillis = 0;
        } else if (overtaken && (wasOvertaken || exposed || !lateOwner.isEmpty())) {
            reportUntilMillis = nowMillis + REPORTED_MILLIS;
        } else if (!overtaken && nowMillis >= reportUntilMillis) {
            deleted = 0;
        }
        wasOvertaken = overtaken;
        if (idleAtEnd || nowMillis < reportUntilMillis) {
            lag.setDeletedUnread(deleted)
                    .setRetention(idleAtEnd ? Retention.RETENTION_EMPTIED : Retention.RETENTION_OVERTAKEN);
        } else if (movedWhileLate && lag.getLag() > lag.getCommittedOffset() - logStart) {
            lag.setRetention(Retention.RETENTION_NEAR);
        }
    }
}
