package io.muster.admin.health;

import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.rpc.proto.AdminWire.PartitionLag.Progress;
import io.muster.rpc.proto.AdminWire.PartitionLagOrBuilder;
import io.muster.session.BatchedOffsets;
import io.muster.session.BrokerOffsets.Position;
import java.util.Optional;
import java.util.OptionalLong;

/** One group's way through one partition, as far as samples have shown it. Times are milliseconds since 1970. Not thread-safe. */
final class PartitionProgress {
    private static final long NONE = -1;

    private final WriteTimes ends = new WriteTimes();
    private final CommitTimer timer = new CommitTimer();
    private final CommitWaits waits = new CommitWaits();
    private final RetentionWatch retention = new RetentionWatch();

    private long committed = NONE;
    private long end = NONE;

    /** The last stable offset, unless the group has committed past it. */
    private long readableEnd = NONE;

    private boolean endHasMoved;
    private boolean dropped;
    private boolean awaitsTurn;
    private int commitsInARow;

    /** The offsets before this one are read or deleted, or may be transaction markers, which a group need never commit. */
    private long firstWaiting = NONE;

    private Scan scan = Scan.NOT_STARTED;
    private long stalledSinceMillis = NONE;

    /** The search for a record among the waiting offsets. It takes one fetch per sample. */
    private enum Scan {
        NOT_STARTED,
        UNDER_WAY,
        DENIED,
        FOUND_RECORD
    }

    /** Takes a sample, and adds to it what the past shows, except its {@link #progress}. */
    void onSample(
            PartitionLag.Builder lag, TopicRhythm topic, PartitionOwners owners, StallLimit limit, long nowMillis) {
        long nowCommitted = lag.hasCommittedOffset() ? lag.getCommittedOffset() : NONE;
        boolean hasCommitted = nowCommitted != committed;
        long waitedFrom = firstWaiting;
        boolean hasAdvanced = nowCommitted > committed && end != NONE;
        commitsInARow = hasAdvanced ? commitsInARow + 1 : 0;
        if (hasCommitted) {
            awaitsTurn = false;
            committed = nowCommitted;
            firstWaiting = committed == NONE ? NONE : committed + 1;
            scan = Scan.NOT_STARTED;
            stalledSinceMillis = NONE;
            timer.onCommit(limit);
        }
        timer.onOwner(lag.getMemberId(), owners, limit, nowMillis);
        dropped = !owners.reads(lag.getTopic(), lag.getPartition()).orElse(!dropped);
        if (dropped) {
            lag.setProgress(Progress.PROGRESS_NOT_SUBSCRIBED);
            clearStall();
        } else if (lag.hasEndOffset()) {
            retention.countDeleted(lag, firstWaiting);
            onLog(lag, nowMillis);
            if (readableEnd <= firstWaiting || owners.isRestoring(lag.getTopic(), lag.getPartition())) {
                timer.reset();
            } else {
                timer.onWaiting(!lag.getMemberId().isEmpty(), nowMillis);
            }
            addTimes(lag, nowMillis);
            if (hasAdvanced) {
                onAdvance(lag, waitedFrom, topic, limit, nowMillis);
            }
            ends.retainFrom(committed == NONE ? lag.getLogStartOffset() : firstWaiting - 1);
            retention.describe(lag, lag.getLagMillis() >= limit.nodeMillis(), nowMillis);
        } else {
            onFailedSample();
        }
    }

    private void onAdvance(
            PartitionLag.Builder lag, long waitedFrom, TopicRhythm topic, StallLimit limit, long nowMillis) {
        long newest = committed - 1;
        long oldest = Math.min(waitedFrom, newest);
        if (!ends.beginAfter(newest)) {
            topic.onDelay(nowMillis - ends.writtenAtMillis(newest) + ends.errorMillis(newest), limit, nowMillis);
        }
        CommitWaits.Commit commit = new CommitWaits.Commit(
                committed - oldest,
                nowMillis - ends.writtenAtMillis(oldest),
                lag.getLagMillis(),
                lag.getLagMillisIsLowerBound());
        waits.onCommit(commit, topic, limit, nowMillis);
    }

    /** Its owner works off another backlog. That explains no wait which began well before that backlog did. */
    void onWorkElsewhere(long backlogSinceMillis, StallLimit limit) {
        if (commitsInARow == 0
                && stalledSinceMillis != NONE
                && backlogSinceMillis < stalledSinceMillis + limit.millis()) {
            awaitsTurn = true;
            timer.onCommitElsewhere(limit);
        }
    }

    void estimateFromLogStart(PartitionLag.Builder lag, long nowMillis) {
        if (committed == NONE && lag.hasLogStartOffset() && end > lag.getLogStartOffset()) {
            boolean undated = ends.beginAfter(lag.getLogStartOffset());
            lag.setLag(end - lag.getLogStartOffset())
                    .setLagIsEstimate(true)
                    .setLagMillis(nowMillis - ends.writtenAtMillis(lag.getLogStartOffset()))
                    .setLagMillisIsLowerBound(undated);
        }
    }

    CommitWaits waits() {
        return waits;
    }

    /** How many successive samples, up to the last one, have shown a higher committed offset. */
    int commitsInARow() {
        return commitsInARow;
    }

    boolean awaitsTurn() {
        return awaitsTurn;
    }

    /** While Muster cannot read the offsets, members probably cannot commit them. */
    void onFailedSample() {
        timer.suspend();
    }

    static long readableEnd(PartitionLagOrBuilder lag, long committed) {
        return lag.hasLastStableOffset() && committed <= lag.getLastStableOffset()
                ? lag.getLastStableOffset()
                : lag.getEndOffset();
    }

    private void onLog(PartitionLag.Builder lag, long nowMillis) {
        end = lag.getEndOffset();
        long readable = readableEnd(lag, committed);
        endHasMoved = readable != readableEnd;
        readableEnd = readable;
        // Without a commit the group may have begun at the end.
        firstWaiting = Math.max(firstWaiting == NONE ? end + 1 : firstWaiting, lag.getLogStartOffset());
        ends.add(nowMillis, end);
        if (end <= firstWaiting) {
            stalledSinceMillis = NONE;
        } else if (stalledSinceMillis == NONE) {
            stalledSinceMillis = nowMillis;
        }
    }

    /** Without the trend, which {@link MemberProgress} adds. */
    Progress progress(
            PartitionLag.Builder lag, TopicRhythm topic, PartitionOwners owners, StallLimit limit, long nowMillis) {
        boolean stalled = isStalledFor(limit.millis(), nowMillis);
        if (owners.isPaused(lag.getTopic(), lag.getPartition())
                && lag.getMemberId().isEmpty()) {
            return Progress.PROGRESS_PAUSED;
        }
        if (owners.isRestoring(lag.getTopic(), lag.getPartition()) && stalled) {
            return Progress.PROGRESS_RESTORING;
        }
        if (stalled && readableEnd <= firstWaiting) {
            return Progress.PROGRESS_OPEN_TRANSACTION;
        }
        if (stalled && !owners.hasMembers()) {
            return Progress.PROGRESS_NO_MEMBERS;
        }
        if (timer.hasRunFor(timer.allowedMillis(limit, nowMillis)) && isOverdue(topic, limit, nowMillis)) {
            return Progress.PROGRESS_STUCK;
        }
        if (timer.hasRunFor(limit.millis())) {
            return Progress.PROGRESS_AWAITING_COMMIT;
        }
        return isLate(lag, limit, nowMillis) ? Progress.PROGRESS_BEHIND : Progress.PROGRESS_OK;
    }

    boolean isLate(PartitionLag.Builder lag, StallLimit limit, long nowMillis) {
        return lag.getLagMillis() >= timer.allowedMillis(limit, nowMillis);
    }

    /** A group's own limit is never extended. */
    private boolean isOverdue(TopicRhythm topic, StallLimit limit, long nowMillis) {
        if (limit.groupMillis() > 0) {
            return true;
        }
        long delayMillis = topic.isEmerging(limit, nowMillis)
                ? limit.unknownDelayMillis()
                : topic.delayMillis().orElse(0);
        return limit.exceeds(
                        nowMillis - ends.writtenAtMillis(firstWaiting) - ends.errorMillis(firstWaiting), delayMillis)
                && isStalledFor(waits.holdMillis(end - firstWaiting, topic, limit) + limit.millis() / 2, nowMillis);
    }

    private boolean isStalledFor(long millis, long nowMillis) {
        return stalledSinceMillis != NONE && nowMillis - stalledSinceMillis >= millis;
    }

    /** The offsets to search for a record before the stall is reported. A growing log waits longer, because a commit is likely to come. */
    Optional<Position> toScan(String topic, int partition, StallLimit limit, long nowMillis) {
        boolean due = switch (scan) {
            case NOT_STARTED -> isStalledFor(endHasMoved ? limit.millis() * 2 / 3 : limit.millis() / 4, nowMillis);
            case UNDER_WAY -> !dropped;
            case DENIED, FOUND_RECORD -> false;
        };
        return due && committed != NONE && readableEnd > firstWaiting
                ? Optional.of(new Position(topic, partition, OptionalLong.of(scanFrom()), OptionalLong.of(readableEnd)))
                : Optional.empty();
    }

    private long scanFrom() {
        return scan == Scan.NOT_STARTED && firstWaiting == committed + 1 ? committed : firstWaiting;
    }

    /** @param skipped how many offsets at the start of the range hold no record */
    void onScanned(Position range, long skipped) {
        long from = range.committed().orElseThrow();
        if (from != scanFrom()) {
            return;
        }
        scan = skipped == BatchedOffsets.DENIED ? Scan.DENIED : skipped == 0 ? Scan.FOUND_RECORD : Scan.UNDER_WAY;
        if (from + skipped > firstWaiting) {
            firstWaiting = from + skipped;
            clearStall();
        }
    }

    private void clearStall() {
        stalledSinceMillis = NONE;
        timer.reset();
    }

    private void addTimes(PartitionLag.Builder lag, long nowMillis) {
        if (stalledSinceMillis != NONE) {
            lag.setStalledSinceMillis(stalledSinceMillis).setMayHoldNoRecords(scan == Scan.DENIED && !endHasMoved);
        }
        if (committed == NONE) {
            return;
        }
        if (end <= firstWaiting) {
            lag.setLagMillis(0);
        } else {
            lag.setLagMillis(nowMillis - ends.writtenAtMillis(firstWaiting))
                    .setLagMillisIsLowerBound(ends.beginAfter(firstWaiting));
        }
    }
}
