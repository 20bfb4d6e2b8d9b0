package io.muster.gateway.kafka.offsets;

import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.GroupCommand;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.PartitionOffsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;

/**
 * Finds the resets of offsets among one connection's commits, for the groups' histories. A reset has no member and no leader epoch. The
 * commits of some consumers that assign their own partitions look the same, but keep going forward. Confined to the connection's thread.
 */
final class ResetReports {
    /** After so many commits that take no offset back, the client counts as a consumer of the partition. */
    private static final int MAX_FORWARD = 3;

    /** That ends once it has made no such commit for this long. */
    private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final int MAX_PARTITIONS = 2_000;
    private static final int MAX_MOVES = 500;

    /** The last version that names one group. */
    static final short FETCH_VERSION = FetchByGroup.FIRST_WITH_GROUPS - 1;

    private record Key(String groupId, String topic, Uuid topicId, int partition) {}

    private record Seen(long offset, int forward) {}

    private final Map<Key, Seen> seen = new HashMap<>();
    private long lastNanos;

    boolean mayBeReset(OffsetCommitRequestData commit, long nowNanos) {
        if (commit.generationIdOrMemberEpoch() >= 0
                || !commit.memberId().isEmpty()
                || commit.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(partition -> partition.committedLeaderEpoch() >= 0)) {
            return false;
        }
        if (nowNanos - lastNanos > FORGET_NANOS) {
            seen.clear();
        }
        lastNanos = nowNanos;
        return offsets(commit).entrySet().stream()
                .anyMatch(each -> Optional.ofNullable(seen.get(each.getKey()))
                        .map(last -> last.forward() < MAX_FORWARD || each.getValue() < last.offset())
                        .orElse(seen.size() < MAX_PARTITIONS));
    }

    /** Counts a commit that may be a reset. */
    void count(OffsetCommitRequestData commit) {
        offsets(commit).forEach((key, offset) -> {
            if (seen.containsKey(key) || seen.size() < MAX_PARTITIONS) {
                seen.merge(
                        key,
                        new Seen(offset, 1),
                        (last, next) -> offset < last.offset() ? next : new Seen(offset, last.forward() + 1));
            }
        });
    }

    private static Map<Key, Long> offsets(OffsetCommitRequestData commit) {
        Map<Key, Long> offsets = new HashMap<>();
        commit.topics()
                .forEach(topic -> topic.partitions().stream()
                        .takeWhile(any -> offsets.size() < MAX_PARTITIONS)
                        .forEach(each -> offsets.put(
                                new Key(commit.groupId(), topic.name(), topic.topicId(), each.partitionIndex()),
                                each.committedOffset())));
        return offsets;
    }

    /** The request for the offsets that the commit will replace. */
    static OffsetFetchRequestData before(Commit commit) {
        Map<String, List<Integer>> byTopic = commit.offsets().keySet().stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic,
                        TreeMap::new,
                        Collectors.mapping(TopicPartition::partition, Collectors.toList())));
        OffsetFetchRequestData fetch = new OffsetFetchRequestData().setGroupId(commit.groupId());
        byTopic.forEach((topic, numbers) ->
                fetch.topics().add(new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(numbers)));
        return fetch;
    }

    /** Empty unless the broker has replaced an offset by another. */
    static Optional<GroupCommand.OffsetsReset> report(
            Commit commit, String setBy, OffsetFetchResponseData before, OffsetCommitResponseData answer) {
        Map<TopicPartition, Long> offsets = commit.offsets();
        Set<TopicPartition> stored = commit.stored(answer);
        List<OffsetMove> moves = new ArrayList<>();
        before.topics()
                .forEach(topic -> topic.partitions().forEach(old -> {
                    TopicPartition partition = new TopicPartition(topic.name(), old.partitionIndex());
                    long to = offsets.getOrDefault(partition, old.committedOffset());
                    if (old.errorCode() == 0 && to != old.committedOffset() && stored.contains(partition)) {
                        moves.add(new OffsetMove(topic.name(), old.partitionIndex(), old.committedOffset(), to));
                    }
                }));
        moves.sort(Comparator.comparing(OffsetMove::topic).thenComparingInt(OffsetMove::partition));
        int listed = Math.min(moves.size(), MAX_MOVES);
        return moves.stream().allMatch(move -> move.from() == PartitionOffsets.NONE)
                ? Optional.empty()
                : Optional.of(new GroupCommand.OffsetsReset(
                        commit.groupId(), setBy, moves.subList(0, listed), moves.size() - listed));
    }
}
