package io.muster.gateway.kafka.api.offsets;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.common.message.OffsetCommitRequestData;

/** The commits that members may repeat, on whichever connection of this gateway. Thread-safe. */
final class FailedCommits {
    /** librdkafka keeps a commit for one session timeout while it has no coordinator. */
    static final Duration KEPT = Duration.ofSeconds(45);

    /** Automatic commits come every 5 s, so this covers {@link #KEPT}. */
    private static final int MAX_PER_MEMBER = 10;

    /** In partitions, which take about 80 bytes each. */
    private static final int MAX_WEIGHT = 100_000;

    record Member(String principal, String groupId, String memberId) {
        int weight() {
            return 4 + (principal.length() + groupId.length() + memberId.length()) / 40;
        }
    }

    /** Each member's are in the order of their first failure, and the members in that of their last. */
    private final Map<Member, List<Failed>> members = new LinkedHashMap<>();

    private int weight;

    /**
     * False for the repetition of an overtaken commit. Any other commit overtakes the earlier ones that it makes needless. If it goes back
     * behind one, that one is needed again.
     */
    synchronized boolean admit(Member member, OffsetCommitRequestData commit, long nowNanos) {
        List<Failed> commits = members.get(member);
        if (commits == null) {
            return true;
        }
        drop(member, failed -> failed.isExpired(nowNanos));
        Map<Long, Long> offsets = offsetsOf(commit);
        if (commits.stream().anyMatch(failed -> failed.isOvertaken && failed.offsets.equals(offsets))) {
            return false;
        }
        commits.stream()
                .takeWhile(failed -> !failed.offsets.equals(offsets))
                .forEach(earlier -> earlier.isOvertaken |= earlier.isBehind(offsets));
        commits.forEach(failed -> failed.isOvertaken &= !failed.isAhead(offsets));
        return true;
    }

    synchronized void add(Member member, OffsetCommitRequestData commit, long nowNanos) {
        Map<Long, Long> offsets = offsetsOf(commit);
        List<Failed> commits = Objects.requireNonNullElseGet(members.remove(member), ArrayList::new);
        members.put(member, commits);
        Failed failed = commits.stream()
                .filter(each -> each.offsets.equals(offsets))
                .findFirst()
                .orElseGet(() -> new Failed(offsets, member.weight() + offsets.size()));
        failed.nanos = nowNanos;
        if (!commits.contains(failed)) {
            commits.add(failed);
            weight += failed.weight;
        }
        if (commits.size() > MAX_PER_MEMBER) {
            drop(member, commits.get(0)::equals);
        }
        while (weight > MAX_WEIGHT) {
            drop(members.keySet().iterator().next(), any -> true);
        }
    }

    /** The member has its answer, so the same offsets would be a new commit. */
    synchronized void remove(Member member, OffsetCommitRequestData commit) {
        if (members.containsKey(member)) {
            Map<Long, Long> offsets = offsetsOf(commit);
            drop(member, failed -> failed.offsets.equals(offsets));
        }
    }

    private void drop(Member member, Predicate<Failed> which) {
        members.computeIfPresent(member, (key, commits) -> {
            weight -= commits.stream()
                    .filter(which)
                    .mapToInt(failed -> failed.weight)
                    .sum();
            commits.removeIf(which);
            return commits.isEmpty() ? null : commits;
        });
    }

    /** A partition's key has its topic's hash, so that no name is kept. */
    private static Map<Long, Long> offsetsOf(OffsetCommitRequestData commit) {
        Map<Long, Long> offsets = new HashMap<>();
        for (var topic : commit.topics()) {
            long first = (long) Objects.hash(topic.name(), topic.topicId()) << Integer.SIZE;
            topic.partitions().forEach(each -> offsets.put(first + each.partitionIndex(), each.committedOffset()));
        }
        return offsets;
    }

    private static final class Failed {
        final Map<Long, Long> offsets;
        final int weight;
        long nanos;
        boolean isOvertaken;

        Failed(Map<Long, Long> offsets, int weight) {
            this.offsets = offsets;
            this.weight = weight;
        }

        /** Whether the others reach all of its offsets, and pass one. */
        boolean isBehind(Map<Long, Long> others) {
            var signs = offsets.entrySet().stream()
                    .mapToInt(each -> Long.compare(others.getOrDefault(each.getKey(), Long.MIN_VALUE), each.getValue()))
                    .summaryStatistics();
            return signs.getMin() >= 0 && signs.getMax() > 0;
        }

        /** Whether one of its offsets passes the others'. */
        boolean isAhead(Map<Long, Long> others) {
            return offsets.entrySet().stream()
                    .anyMatch(each -> each.getValue() > others.getOrDefault(each.getKey(), Long.MAX_VALUE));
        }

        boolean isExpired(long nowNanos) {
            return nowNanos - nanos > KEPT.toNanos();
        }
    }
}
