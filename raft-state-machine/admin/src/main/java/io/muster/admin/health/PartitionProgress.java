package io.muster.admin.health;

import io.muster.rpc.proto.AdminWire.GroupLagResponse.Kind;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.rpc.proto.AdminWire.PartitionLag.Doubt;
import io.muster.rpc.proto.AdminWire.PartitionLag.Progress;
import io.muster.rpc.proto.AdminWire.PartitionLagOrBuilder;
import io.muster.session.BatchedOffsets;
import io.muster.session.BrokerOffsets.Position;
import java.util.Optional;
import java.util.OptionalLong;

/** One group's progress through one partition, as far as the samples show it. Times are epoch milliseconds. Not thread-safe. */
final class PartitionProgress {
    private static final long NONE = -1;

    private final TopicRhythm topic;
    private final WriteTimes ends = new WriteTimes();
    private final CommitTimer timer = new CommitTimer();
    private final CommitWaits waits = new CommitWaits();
    private final RetentionWatch retention = new RetentionWatch();
    private Rewinds rewinds = Rewinds.NONE;
    private long committed = NONE;
    private long end = NONE;

    /** The last stable offset, or the end offset if the group has committed past the last stable offset. */
    private long readableEnd = NONE;

    private boolean endHasMoved;
    private boolean dropped;
    private boolean awaitsTurn;
    private boolean hasJumped;
    private boolean hasAdvanced;
    private int commitsInARow;
    private long advancedAtMillis;

    /** How long records waited for the last commit and for the one before, or {@code NONE} if the samples did not cover that wait. */
    private long lastWaitMillis = NONE;

    private long previousWaitMillis = NONE;

    /** Whether there is evidence that the partition's consumer works: it was seen to commit, or no records were waiting. */
    private boolean isProven;

    /** The offset at which the group continues. Without a commit, the group is assumed to have begun at the end of the log. */
    private long position = NONE;

    /** The first offset that counts as waiting. Earlier ones are committed or deleted, or may be transaction markers, which a group need never commit. */
    private long firstWaiting = NONE;

    private boolean wasAtEnd;
    private Scan scan = Scan.NOT_STARTED;
    private long waitingSinceMillis = NONE;
    private long stalledSinceMillis = NONE;
    private long unownedSinceMillis = NONE;

    /** The state of the search for a real record among the waiting offsets. The search makes one fetch per sample. */
    private enum Scan {
        NOT_STARTED,
        UNDER_WAY,
        DENIED,
        FOUND_RECORD
    }

    PartitionProgress(TopicRhythm topic) {
        this.topic = topic;
    }

    /** Adds a sample, and fills in the fields of the lag that need earlier samples. {@link #judge} adds the verdict afterwards. */
    void onSample(PartitionLag.Builder lag, GroupSample sample) {
        long nowMillis = sample.nowMillis();
        PartitionOwners owners = sample.owners();
        long waitedFrom = firstWaiting;
        onCommitted(lag, sample);
        boolean isOwned = !lag.getMemberId().isEmpty();
        if (committed == NONE && isOwned && !timer.hasHadOwner()) {
            restartFrom(NONE);
        }
        timer.onOwner(lag.getMemberId(), owners, sample.limit(), nowMillis);
        unownedSinceMillis =
                since(unownedSinceMillis, !isOwned && owners.hasReaders() && commitsInARow == 0, nowMillis);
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
                timer.onWaiting(isOwned, nowMillis);
            }
            addTimes(lag, nowMillis);
            if (hasAdvanced) {
                onAdvance(lag, waitedFrom, sample.limit(), nowMillis);
            }
            ends.retainFrom(committed == NONE ? lag.getLogStartOffset() : firstWaiting - 1);
            retention.describe(lag, lag.getLagMillis() >= sample.limit().nodeMillis(), nowMillis);
        } else {
            onFailedSample();
        }
    }

    /** Tracks the committed offset. Muster's own commits (seeks and start offsets) and commits that go backwards do not count as progress. */
    private void onCommitted(PartitionLag.Builder lag, GroupSample sample) {
        long next = lag.hasCommittedOffset() ? lag.getCommittedOffset() : NONE;
        boolean isStart = sample.facts().hasStartOffsets()
                && (committed == NONE
                        || (next == lag.getLogStartOffset() && !sample.facts().membersCommit()));
        boolean isMusters = next != committed
                && ((isStart && next > committed)
                        || sample.facts().wasSought(lag.getTopic(), lag.getPartition(), sample.previousMillis()));
        if (next == NONE || (lag.hasEndOffset() && lag.getEndOffset() < end)) {
            rewinds = Rewinds.NONE;
        } else if (next < committed && !isMusters) {
            rewinds = rewinds.plus(committed, next, sample);
        }
        hasJumped = isMusters || next < committed;
        hasAdvanced = next > committed && end != NONE && !isMusters;
        isProven = hasAdvanced || (isProven && !isMusters);
        if (hasAdvanced) {
            if (advancedAtMillis > 0 || !ends.predatesSamples(firstWaiting)) {
                previousWaitMillis = lastWaitMillis;
                lastWaitMillis = stalledSinceMillis == NONE ? 0 : sample.nowMillis() - stalledSinceMillis;
            }
            commitsInARow++;
            advancedAtMillis = sample.nowMillis();
        } else if (sample.nowMillis() - advancedAtMillis > sample.limit().nodeMillis() / 8) {
            // The time limit keeps an operator's reading, which may closely follow a sample, from ending the streak.
            commitsInARow = 0;
        }
        if (next != committed) {
            committed = next;
            awaitsTurn = false;
            restartFrom(next);
            timer.onCommit(sample.limit());
        }
    }

    private void restartFrom(long offset) {
        position = offset;
        firstWaiting = offset == NONE ? NONE : offset + 1;
        wasAtEnd = false;
        scan = Scan.NOT_STARTED;
        waitingSinceMillis = NONE;
        stalledSinceMillis = NONE;
    }

    private void onLog(PartitionLag.Builder lag, long nowMillis) {
        end = lag.getEndOffset();
        long readable = readableEnd(lag, committed);
        endHasMoved = readable != readableEnd;
        readableEnd = readable;
        if (position == NONE) {
            restartFrom(end);
        }
        firstWaiting = Math.max(firstWaiting, lag.getLogStartOffset());
        wasAtEnd |= committed == end;
        ends.add(nowMillis, end);
        waitingSinceMillis = since(waitingSinceMillis, end > firstWaiting || oneOffsetWaits(), nowMillis);
        stalledSinceMillis = since(stalledSinceMillis, end > firstWaiting, nowMillis);
    }

    private static long since(long sinceMillis, boolean holds, long nowMillis) {
        return !holds ? NONE : sinceMillis == NONE ? nowMillis : sinceMillis;
    }

    private boolean oneOffsetWaits() {
        return readableEnd == position + 1 && firstWaiting == readableEnd && !topic.stopsShort();
    }

    private void onAdvance(PartitionLag.Builder lag, long waitedFrom, StallLimit limit, long nowMillis) {
        long newest = committed - 1;
        long oldest = Math.min(waitedFrom, newest);
        if (!ends.predatesSamples(newest)) {
            topic.onDelay(nowMillis - ends.writtenAtMillis(newest) + ends.errorMillis(newest), limit, nowMillis);
        }
        if (!lag.getMemberId().isEmpty()) {
            topic.onOffsetsLeft(end - committed);
        }
        CommitWaits.Commit commit = new CommitWaits.Commit(
                committed - oldest,
                nowMillis - ends.writtenAtMillis(oldest),
                lag.getLagMillis(),
                lag.getLagMillisIsLowerBound());
        waits.onCommit(commit, topic, limit, nowMillis);
    }

    /** Restarts the commit timer because the owner is working off another backlog, unless this partition stalled well before that backlog began. */
    void onWorkElsewhere(long backlogSinceMillis, StallLimit limit) {
        if (commitsInARow == 0
                && stalledSinceMillis != NONE
                && backlogSinceMillis < stalledSinceMillis + limit.millis()) {
            awaitsTurn = true;
            timer.onCommitElsewhere(limit);
        }
    }

    /** The owner keeps another partition of this topic current, so it no longer counts as a new member whose commit interval is unknown. */
    void onOwnerProven() {
        timer.onOwnerProven();
    }

    void estimateFromLogStart(PartitionLag.Builder lag, long nowMillis) {
        if (committed == NONE && lag.hasLogStartOffset() && end > lag.getLogStartOffset()) {
            lag.setLag(end - lag.getLogStartOffset())
                    .setLagIsEstimate(true)
                    .setLagMillis(nowMillis - ends.writtenAtMillis(lag.getLogStartOffset()))
                    .setLagMillisIsLowerBound(ends.predatesSamples(lag.getLogStartOffset()));
        }
    }

    TopicRhythm topic() {
        return topic;
    }

    CommitWaits waits() {
        return waits;
    }

    /** Whether the last reading showed that a client had committed a higher offset. */
    boolean hasAdvanced() {
        return hasAdvanced;
    }

    /** Returns how many consecutive samples, up to the last one, showed a client's commit of a higher offset. */
    int commitsInARow() {
        return commitsInARow;
    }

    /** Whether the last sample showed a commit by Muster, such as a seek, or an offset that went backwards. */
    boolean hasJumped() {
        return hasJumped;
    }

    boolean awaitsTurn() {
        return awaitsTurn;
    }

    /** Suspends the timers, because while Muster cannot read the offsets, the members probably cannot commit them. */
    void onFailedSample() {
        timer.suspend();
        unownedSinceMillis = NONE;
    }

    static long readableEnd(PartitionLagOrBuilder lag, long committed) {
        return lag.hasLastStableOffset() && committed <= lag.getLastStableOffset()
                ? lag.getLastStableOffset()
                : lag.getEndOffset();
    }

    /** Sets the partition's progress, which {@link MemberProgress} then refines by the trend. Also sets a doubt if nothing shows that a consumer works. */
    void judge(PartitionLag.Builder lag, GroupSample sample, KindWatch group) {
        Progress progress = progress(lag, sample, group);
        lag.setProgress(progress)
                .setRewinds(rewinds.goOn(sample) ? rewinds.count() : 0)
                .setStuck(progress == Progress.PROGRESS_STUCK || progress == Progress.PROGRESS_FAILED_STARTS);
        if (group.kind() == Kind.KIND_NO_COMMITS) {
            lag.clearRetention().clearDeletedUnread();
        }
        isProven = switch (progress) {
            case PROGRESS_OK, PROGRESS_BEHIND -> isProven || stalledSinceMillis == NONE;
            case PROGRESS_AWAITING_COMMIT ->
                isProven && (sample.owners().hasReaders() ? !timer.awaitsNewOwner() : !isDue(group, sample));
            case PROGRESS_PAUSED, PROGRESS_OPEN_TRANSACTION -> true;
            default -> false;
        };
        if (unownedSinceMillis != NONE && progress != Progress.PROGRESS_PAUSED) {
            lag.setDoubt(Doubt.DOUBT_NO_OWNER);
        } else if (!isProven || awaitsTurn) {
            lag.setDoubt(Doubt.DOUBT_NO_COMMIT_YET);
        } else if (oneOffsetWaits()
                && (scan == Scan.DENIED || scan == Scan.FOUND_RECORD)
                && progress != Progress.PROGRESS_PAUSED) {
            lag.setDoubt(Doubt.DOUBT_LAST_OFFSET).setMayHoldNoRecords(scan == Scan.DENIED);
        }
    }

    private Progress progress(PartitionLag.Builder lag, GroupSample sample, KindWatch group) {
        StallLimit limit = sample.limit();
        long nowMillis = sample.nowMillis();
        boolean isOwned = !lag.getMemberId().isEmpty();
        boolean stalled = hasLasted(stalledSinceMillis, limit.millis(), nowMillis);
        boolean commits = group.kind() != Kind.KIND_NO_COMMITS;
        if (!isOwned && sample.owners().isPaused(lag.getTopic(), lag.getPartition())) {
            return Progress.PROGRESS_PAUSED;
        }
        if (stalled && sample.owners().isRestoring(lag.getTopic(), lag.getPartition())) {
            return Progress.PROGRESS_RESTORING;
        }
        if (stalled && readableEnd <= firstWaiting) {
            return Progress.PROGRESS_OPEN_TRANSACTION;
        }
        if (hasLasted(unownedSinceMillis, limit.millis(), nowMillis)) {
            return Progress.PROGRESS_NO_OWNER;
        }
        if (stalled
                && commits
                && group.startsFailSince(stalledSinceMillis)
                && (!isOwned || timer.wasReplaced())
                && isOverdue(limit, nowMillis)) {
            return Progress.PROGRESS_FAILED_STARTS;
        }
        if (stalled && !sample.owners().hasReaders()) {
            // Clients that only store offsets may commit whenever they like, so they get only a warning, and much
            // later.

            return isDue(group, sample) && sample.owners().mayHaveReaders()
                    ? Progress.PROGRESS_NO_MEMBERS
                    : Progress.PROGRESS_AWAITING_COMMIT;
        }
        if (commits && timer.hasRunFor(timer.allowedMillis(limit, nowMillis)) && isOverdue(limit, nowMillis)) {
            return Progress.PROGRESS_STUCK;
        }
        if (rewinds.goOn(sample)) {
            return rewinds.block(committed, readableEnd) ? Progress.PROGRESS_LOOPING : Progress.PROGRESS_REPEATING;
        }
        if (timer.hasRunFor(limit.millis())) {
            return Progress.PROGRESS_AWAITING_COMMIT;
        }
        return isLate(lag, limit, nowMillis) ? Progress.PROGRESS_BEHIND : Progress.PROGRESS_OK;
    }

    private boolean isDue(KindWatch job, GroupSample sample) {
        return hasLasted(stalledSinceMillis, job.periodMillis() * 3 / 2, sample.nowMillis());
    }

    boolean isLate(PartitionLag.Builder lag, StallLimit limit, long nowMillis) {
        return lag.getLagMillis() >= timer.allowedMillis(limit, nowMillis);
    }

    /** Whether records have waited clearly longer than is usual for the topic. Always true if the group has its own limit, which is never extended. */
    private boolean isOverdue(StallLimit limit, long nowMillis) {
        if (limit.groupMillis() > 0) {
            return true;
        }
        long delayMillis = topic.awaitsFirstCommitCycle(limit, nowMillis)
                ? limit.unknownDelayMillis()
                : topic.delayMillis().orElse(0);
        return limit.exceeds(
                        nowMillis - ends.writtenAtMillis(firstWaiting) - ends.errorMillis(firstWaiting), delayMillis)
                && hasLasted(
                        stalledSinceMillis,
                        waits.holdMillis(end - firstWaiting, topic, limit) + limit.millis() / 2,
                        nowMillis);
    }

    private static boolean hasLasted(long sinceMillis, long millis, long nowMillis) {
        return sinceMillis != NONE && nowMillis - sinceMillis >= millis;
    }

    /** Returns the offsets to search for a real record before a stall is reported. If the log grows, the search starts later, because a commit is likely. */
    Optional<Position> toScan(PartitionLag.Builder lag, StallLimit limit, long nowMillis) {
        boolean due = switch (scan) {
            case NOT_STARTED ->
                hasLasted(waitingSinceMillis, endHasMoved ? limit.millis() * 2 / 3 : limit.millis() / 4, nowMillis);
            case UNDER_WAY -> true;
            case DENIED, FOUND_RECORD -> false;
        };
        return due && (readableEnd > firstWaiting || oneOffsetWaits()) && readableEnd > scanFrom()
                ? Optional.of(new Position(
                        lag.getTopic(), lag.getPartition(), OptionalLong.of(scanFrom()), OptionalLong.of(readableEnd)))
                : Optional.empty();
    }

    private long scanFrom() {
        return scan == Scan.NOT_STARTED && firstWaiting == position + 1 ? position : firstWaiting;
    }

    /** @param skipped how many offsets at the start of the range hold no record, or {@link BatchedOffsets#DENIED} if the fetch was not authorized */
    void onScanned(Position range, long skipped) {
        long from = range.committed().orElseThrow();
        if (from != scanFrom()) {
            return;
        }
        scan = skipped == BatchedOffsets.DENIED ? Scan.DENIED : skipped == 0 ? Scan.FOUND_RECORD : Scan.UNDER_WAY;
        if (from + skipped > firstWaiting) {
            firstWaiting = from + skipped;
            clearStall();
        } else if (scan == Scan.FOUND_RECORD && from == position && (wasAtEnd || topic.reachesEnd())) {
            // This record counts as waiting only if the group is known to commit the offset after its last record.
            firstWaiting = position;
        }
    }

    private void clearStall() {
        stalledSinceMillis = NONE;
        timer.reset();
    }

    private void addTimes(PartitionLag.Builder lag, long nowMillis) {
        if (advancedAtMillis > 0) {
            lag.setCommittedAtMillis(advancedAtMillis);
        }
        if (lastWaitMillis != NONE) {
            lag.setUsualWaitMillis(Math.max(topic.holdMillis(), Math.max(lastWaitMillis, previousWaitMillis)));
        }
        if (stalledSinceMillis != NONE) {
            lag.setStalledSinceMillis(stalledSinceMillis).setMayHoldNoRecords(scan == Scan.DENIED && !endHasMoved);
        }
        if (committed != NONE) {
            lag.setLagMillis(end <= firstWaiting ? 0 : nowMillis - ends.writtenAtMillis(firstWaiting))
                    .setLagMillisIsLowerBound(end > firstWaiting && ends.predatesSamples(firstWaiting));
        }
    }
}
