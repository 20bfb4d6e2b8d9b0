package io.muster.admin.health;

import io.muster.admin.load.LoadAdvice.MemberLoad;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.rpc.proto.AdminWire.PartitionLag.Doubt;
import io.muster.rpc.proto.AdminWire.PartitionLag.Progress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides whether a member falls behind or catches up. Its partitions are evaluated together, because they share its time. Not thread-safe. */
final class MemberProgress {
    /** A backlog that has grown by more than this factor is no longer attributed to an intended delay of still unknown length. */
    private static final int MAX_TRAFFIC_RISE = 10;

    // Below these thresholds, random differences between the measured rates would cause too many warnings.
    private static final long CLEAR_BACKLOG = 500;
    private static final double CLEAR_EXCESS = 1.05;

    private LagTrend trend;
    private final long firstBacklog;
    private final long firstSampleMillis;
    private boolean fallsBehind;

    /** When the member last had no more than its topics' usual delay, or was reducing its backlog. */
    private long wellAtMillis;

    /** One partition in the current sample. */
    record Sampled(PartitionLag.Builder lag, PartitionProgress progress) {
        CommitWaits waits() {
            return progress.waits();
        }
    }

    MemberProgress(List<Sampled> partitions, long nowMillis) {
        firstBacklog = backlog(partitions);
        firstSampleMillis = nowMillis;
        trend = new LagTrend(firstBacklog, nowMillis);
        wellAtMillis = nowMillis;
    }

    /**
     * Sets the progress of the member's partitions.
     *
     * @param overload the member's measured load, if the load tracker rates the member as overloaded
     */
    void onSample(List<Sampled> partitions, GroupSample sample, KindWatch group, Optional<MemberLoad> overload) {
        boolean isOutrun = overload.filter(
                        load -> load.backlog() >= CLEAR_BACKLOG && load.rate() > CLEAR_EXCESS * load.handled())
                .isPresent();
        StallLimit limit = sample.limit();
        long nowMillis = sample.nowMillis();
        if (!fallsBehind && partitions.stream().anyMatch(each -> each.progress.hasJumped())) {
            // The trend starts over, because a seek or a rewind says nothing about the member's pace.
            trend = new LagTrend(backlog(partitions), nowMillis);
            wellAtMillis = nowMillis;
        }
        creditWorkElsewhere(partitions, limit, nowMillis);
        if (nowMillis - firstSampleMillis >= limit.millis() / 2) {
            endGraceOfNewOwner(partitions);
        }
        partitions.forEach(each -> each.progress.judge(each.lag, sample, group));
        List<Sampled> read = partitions.stream().filter(MemberProgress::isRead).toList();
        List<Sampled> late = read.stream()
                .filter(each -> each.progress.isLate(each.lag, limit, nowMillis)
                        || (fallsBehind && isOutrun && each.lag.getLag() > 0))
                .toList();
        long backlog = backlog(read);
        long excessMillis = late.stream()
                .mapToLong(each -> excessMillis(each, backlog, limit))
                .max()
                .orElse(0);
        if (read.stream().anyMatch(each -> each.progress.hasAdvanced())) {
            // The window spans a sink's batches. It grows with the delay, so it eventually spans a producer's batches
            // too.
            long windowMillis = read.stream()
                    .mapToLong(each -> each.progress.topic().holdMillis())
                    .reduce(excessMillis / 4, Math::max);
            trend.onCommit(
                    backlog,
                    Math.max(limit.millis() / 2, Math.min(windowMillis, limit.extendedMillis() / 2)),
                    nowMillis);
        }
        boolean staysQueued = fallsBehind && late.stream().anyMatch(each -> isQueued(each, limit));
        fallsBehind = !late.isEmpty() && (isOutrun || (trend.isRising() && (excessMillis > 0 || staysQueued)));
        OptionalLong leftMillis = trend.millisToDrain(nowMillis - limit.extendedMillis());
        if (excessMillis == 0 || leftMillis.isPresent()) {
            wellAtMillis = nowMillis;
        }
        boolean catchesUp = leftMillis.isPresent()
                && overload.filter(load -> load.rate() > load.handled()).isEmpty()
                && (excessMillis > 0 || late.stream().anyMatch(each -> isQueued(each, limit)));
        if (!catchesUp && (overload.isPresent() || excessMillis > 0)) {
            read.stream().filter(each -> each.lag.getLag() > 0).forEach(each -> each.lag.setDoubt(Doubt.DOUBT_BACKLOG));
        }
        for (Sampled each : late) {
            if (fallsBehind) {
                each.lag.setProgress(Progress.PROGRESS_FALLING_BEHIND);
            } else if (catchesUp) {
                each.lag
                        .setProgress(Progress.PROGRESS_CATCHING_UP)
                        .setCatchUpMillis(leftMillis.getAsLong())
                        .clearDoubt();
            } else {
                each.lag.setDelayIsTolerated(nowMillis - wellAtMillis < limit.extendedMillis());
            }
        }
    }

    /**
     * Keeps partitions from counting as stuck while the member works off another partition's backlog, because a consumer reads all that it has fetched of one
     * partition before the next. A member that keeps committing in several partitions gets no such credit, unless it is reducing one backlog and only keeping
     * the others current.
     */
    private void creditWorkElsewhere(List<Sampled> partitions, StallLimit limit, long nowMillis) {
        boolean gains = trend.millisToDrain(nowMillis - limit.extendedMillis()).isPresent();
        if (partitions.stream()
                        .filter(each -> each.progress.commitsInARow() > 1
                                && !(gains && each.waits().hasCaughtUp()))
                        .count()
                > 1) {
            return;
        }
        partitions.stream()
                .filter(each -> each.progress.hasAdvanced() && each.waits().worksOffBacklog(limit))
                .mapToLong(each -> each.waits().behindSinceMillis())
                .min()
                .ifPresent(since -> partitions.forEach(each -> each.progress.onWorkElsewhere(since, limit)));
    }

    /** A new member that commits some partitions of a topic at every sample has shown how often it commits that topic. */
    private static void endGraceOfNewOwner(List<Sampled> partitions) {
        Set<TopicRhythm> current = partitions.stream()
                .filter(each ->
                        each.progress.commitsInARow() > 2 && each.waits().hasCaughtUp())
                .map(each -> each.progress.topic())
                .collect(Collectors.toSet());
        partitions.stream()
                .filter(each -> current.contains(each.progress.topic()))
                .forEach(each -> each.progress.onOwnerProven());
    }

    /** Returns by how much the delay at the partition's last commit exceeded the topic's usual delay, or 0 if it did not clearly do so. */
    private long excessMillis(Sampled partition, long backlog, StallLimit limit) {
        long usualMillis = partition
                .progress
                .topic()
                .delayMillis()
                .orElse(backlog > MAX_TRAFFIC_RISE * firstBacklog ? 0 : limit.unknownDelayMillis());
        long delayMillis = partition.waits().last().leftMillis();
        return !partition.waits().hasCaughtUp() && limit.exceeds(delayMillis, usualMillis)
                ? delayMillis - usualMillis
                : 0;
    }

    private static boolean isQueued(Sampled partition, StallLimit limit) {
        return partition.progress.awaitsTurn()
                || (partition.waits().worksOffBacklog(limit)
                        && !partition.waits().hasCaughtUp());
    }

    private static boolean isRead(Sampled partition) {
        Progress progress = partition.lag.getProgress();
        return progress == Progress.PROGRESS_OK
                || progress == Progress.PROGRESS_BEHIND
                || progress == Progress.PROGRESS_AWAITING_COMMIT;
    }

    private static long backlog(List<Sampled> partitions) {
        return partitions.stream().mapToLong(each -> each.lag.getLag()).sum();
    }
}
