package io.muster.admin.health;

import io.muster.admin.health.MemberProgress.Sampled;
import io.muster.core.collection.Partitions;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import io.muster.rpc.proto.AdminWire.GroupLagResponse.Watched;
import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.rpc.proto.AdminWire.PartitionLag.Progress;
import io.muster.session.BrokerOffsets.Position;
import io.muster.session.BrokerOffsets.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The past of one group's lag: its totals, and its way through each partition. Thread-safe. */
final class GroupProgress {
    private static final Watched UNSEEN = Watched.newBuilder().setDormant(true).build();
    private static final int MAX_TOTALS = 48;
    private static final long KEPT_MILLIS = Duration.ofDays(1).toMillis();

    private final ThinnedSeries totals = new ThinnedSeries(2, MAX_TOTALS);

    /** The partitions of the last reading. Its positions would be as large again, so only what is to be scanned is kept of them. */
    private Map<String, Map<Integer, PartitionProgress>> partitions = Map.of();

    private final Map<String, TopicRhythm> topics = new HashMap<>();
    private final Map<String, MemberProgress> members = new HashMap<>();
    private final ReplayWatch replay = new ReplayWatch();
    private final SkipWatch skips;
    private List<Position> toScan = List.of();
    private Watched watched = UNSEEN;

    GroupProgress(SkipWatch skips) {
        this.skips = skips;
    }

    /** A reading by itself, without what only the past shows. */
    static GroupLagResponse.Builder withoutPast(Reading reading, PartitionOwners owners, long nowMillis) {
        GroupLagResponse.Builder response = GroupLagResponse.newBuilder()
                .setSampledAtMillis(nowMillis)
                .setTrouble(reading.warning().orElse(""));
        for (Position position : reading.partitions()) {
            GroupDetails.Member owner = owners.of(position.topic(), position.partition());
            PartitionLag.Builder lag = response.addPartitionsBuilder()
                    .setTopic(position.topic())
                    .setPartition(position.partition())
                    .setMemberId(owner.getMemberId())
                    .setClientId(owner.getClientId());
            position.committed().ifPresent(lag::setCommittedOffset);
            position.end().ifPresent(lag::setEndOffset);
            position.logStart().ifPresent(lag::setLogStartOffset);
            position.lastStable().ifPresent(lag::setLastStableOffset);
            if (lag.hasCommittedOffset() && lag.hasEndOffset()) {
                lag.setLag(
                        Math.max(0, lag.getEndOffset() - Math.max(lag.getCommittedOffset(), lag.getLogStartOffset())));
            }
            if (!owners.reads(position.topic(), position.partition()).orElse(true)) {
                lag.setProgress(Progress.PROGRESS_NOT_SUBSCRIBED);
            }
        }
        return withTotalLag(response);
    }

    private static GroupLagResponse.Builder withTotalLag(GroupLagResponse.Builder response) {
        response.clearTotalLag().clearEstimatedLag().clearUncountedRecords();
        for (PartitionLag.Builder lag : response.getPartitionsBuilderList()) {
            if (lag.getProgress() != Progress.PROGRESS_NOT_SUBSCRIBED) {
                lag.setUncountedRecords(
                        lag.hasLag() || !lag.hasLogStartOffset()
                                ? 0
                                : Math.max(0, lag.getEndOffset() - lag.getLogStartOffset()));
                response.setTotalLag(response.getTotalLag() + lag.getLag())
                        .setEstimatedLag(response.getEstimatedLag() + (lag.getLagIsEstimate() ? lag.getLag() : 0))
                        .setUncountedRecords(response.getUncountedRecords() + lag.getUncountedRecords());
            }
        }
        return response;
    }

    /** Whether the group was stopped at its last sample, and that is recent enough to tell what its offsets were. */
    synchronized boolean wasStopped(long nowMillis) {
        return skips.stoppedAtMillis().stream().anyMatch(millis -> nowMillis - millis < KEPT_MILLIS);
    }

    synchronized Partitions<String> remembered() {
        return skips.remembered();
    }

    /** All that is kept of a group that is gone. It replaces this. */
    synchronized GroupProgress remainder() {
        return new GroupProgress(skips);
    }

    synchronized GroupLagResponse add(
            Reading all, PartitionOwners owners, OffsetChanges changes, StallLimit limit, long nowMillis) {
        Reading reading = SkipWatch.ofLag(all, owners);
        GroupLagResponse.Builder response = withoutPast(reading, owners, nowMillis)
                .setStuckAfterMillis(limit.millis())
                .addAllSkips(skips.onSample(all, owners, changes, nowMillis));
        List<Sampled> sampled = new ArrayList<>();
        Map<String, Map<Integer, PartitionProgress>> next = new HashMap<>();
        toScan = new ArrayList<>();
        for (int i = 0; i < reading.partitions().size(); i++) {
            Position position = reading.partitions().get(i);
            PartitionLag.Builder lag = response.getPartitionsBuilder(i);
            PartitionProgress progress = find(position).orElseGet(PartitionProgress::new);
            next.computeIfAbsent(position.topic(), unused -> new HashMap<>()).put(position.partition(), progress);
            TopicRhythm topic = topics.computeIfAbsent(position.topic(), unused -> new TopicRhythm());
            progress.onSample(lag, topic, owners, limit, nowMillis);
            topic.delayMillis().ifPresent(lag::setLeastDelayMillis);
            if (lag.hasEndOffset() && lag.getProgress() != Progress.PROGRESS_NOT_SUBSCRIBED) {
                sampled.add(new Sampled(lag, progress, topic));
                progress.toScan(position.topic(), position.partition(), limit, nowMillis)
                        .ifPresent(toScan::add);
            }
        }
        partitions = next;
        topics.keySet().retainAll(next.keySet());
        replay.onSample(sampled, limit, nowMillis);
        members.keySet().removeIf(id -> !id.isEmpty() && !owners.isMember(id));
        sampled.stream()
                .collect(Collectors.groupingBy(each -> each.lag().getMemberId()))
                .forEach((id, held) -> members.computeIfAbsent(id, unused -> new MemberProgress(held, nowMillis))
                        .onSample(held, owners, limit, nowMillis));
        markStuck(response.getPartitionsBuilderList());
        return withTotals(withTotalLag(response)).build();
    }

    /** As {@link #add}, for a group that has no history in Muster. */
    synchronized GroupLagResponse addWatched(
            Reading reading, PartitionOwners owners, OffsetChanges changes, StallLimit limit, long nowMillis) {
        GroupLagResponse lag = add(reading, owners, changes, limit, nowMillis);
        boolean committed = watched.getCommitted()
                || partitions.values().stream()
                        .flatMap(topic -> topic.values().stream())
                        .anyMatch(each -> each.commitsInARow() > 0);
        Watched.Builder next = Watched.newBuilder()
                .setSinceMillis(watched.equals(UNSEEN) ? nowMillis : watched.getSinceMillis())
                .setCommitted(committed)
                .setDormant(watched.getDormant() && !owners.hasMembers() && !committed);
        if (owners.isUnstable()) {
            next.setUnstableSinceMillis(
                    watched.hasUnstableSinceMillis() ? watched.getUnstableSinceMillis() : nowMillis);
        }
        watched = next.build();
        return lag.toBuilder().setWatched(watched).build();
    }

    private static void markStuck(List<PartitionLag.Builder> lags) {
        // Some applications keep their offsets elsewhere.
        boolean commits = lags.stream().anyMatch(PartitionLag.Builder::hasCommittedOffset);
        for (PartitionLag.Builder lag : lags) {
            if (!commits && lag.getProgress() == Progress.PROGRESS_STUCK) {
                lag.setProgress(Progress.PROGRESS_AWAITING_COMMIT);
            }
            lag.setStuck(lag.getProgress() == Progress.PROGRESS_STUCK);
        }
    }

    /** The stalled ranges of the last reading that may hold only transaction markers and aborted records. */
    synchronized List<Position> toScan() {
        return List.copyOf(toScan);
    }

    synchronized void onFailedSample() {
        partitions.values().forEach(topic -> topic.values().forEach(PartitionProgress::onFailedSample));
    }

    synchronized void onScanned(Position position, long skipped) {
        find(position).ifPresent(progress -> progress.onScanned(position, skipped));
    }

    private Optional<PartitionProgress> find(Position position) {
        return Optional.ofNullable(
                partitions.getOrDefault(position.topic(), Map.of()).get(position.partition()));
    }

    /** A total that lacks some partitions would look like a recovery, so it stays out of the past. */
    private GroupLagResponse.Builder withTotals(GroupLagResponse.Builder response) {
        for (PartitionLag.Builder lag : response.getPartitionsBuilderList()) {
            if (lag.hasCatchUpMillis()) {
                response.setCatchUpMillis(Math.max(response.getCatchUpMillis(), lag.getCatchUpMillis()));
            }
            if (lag.hasLagMillis()) {
                response.setLagMillis(Math.max(response.getLagMillis(), lag.getLagMillis()))
                        .setLagMillisIsLowerBound(
                                response.getLagMillisIsLowerBound() || lag.getLagMillisIsLowerBound());
            }
        }
        if (response.hasLagMillis() && response.getTrouble().isEmpty()) {
            totals.add(response.getSampledAtMillis(), response.getTotalLag(), response.getLagMillis());
        }
        while (totals.size() > 0 && totals.timeAt(0) < response.getSampledAtMillis() - KEPT_MILLIS) {
            totals.remove(0);
        }
        for (int i = 0; i < totals.size(); i++) {
            response.addPastBuilder()
                    .setAtMillis(totals.timeAt(i))
                    .setLag(totals.valueAt(i, 0))
                    .setLagMillis(totals.valueAt(i, 1));
        }
        return response;
    }
}
