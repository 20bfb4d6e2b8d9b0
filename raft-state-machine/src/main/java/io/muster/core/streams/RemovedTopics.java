package io.muster.core.streams;

import io.muster.core.collection.Partitions;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand.UnreadRecordsCounted;
import io.muster.core.message.StreamsGroupRecord.TopologyVersionSet;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.KnownTopics;
import io.muster.core.topology.TopologyDifference;
import io.muster.core.value.TopologyVersion;
import io.muster.core.value.TopologyVersion.UnreadRecords;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The existing repartition topics that a change removes. They are drained only if a count that began after their last writer had
 * stopped found no unread record. The gateway of the join does the counting.
 *
 * @param partitionCounts by topic
 * @param isWritten whether a running member's topology writes to one of them
 */
record RemovedTopics(SortedMap<String, Integer> partitionCounts, boolean isWritten) {
    /** How long a count is used, in milliseconds. */
    private static final long COUNT_LIFETIME_MILLIS = 10_000;

    static RemovedTopics of(StreamsGroup group, KnownTopics topics, TopologyDifference difference) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        difference.removedRepartitionTopics().stream()
                .filter(name -> !topics.isAbsent(name))
                .forEach(name -> counts.put(name, topics.partitions(name)));
        return new RemovedTopics(counts, !counts.isEmpty() && hasWriter(group, counts.keySet()));
    }

    private static boolean hasWriter(StreamsGroup group, Set<String> names) {
        Set<Integer> writing = group.topologies().byEpoch().keySet().stream()
                .filter(epoch -> group.topologies().find(epoch).orElseThrow().subtopologies().stream()
                        .flatMap(subtopology -> subtopology.repartitionSinkTopics().stream())
                        .anyMatch(names::contains))
                .collect(Collectors.toCollection(TreeSet::new));
        return group.members().all().stream()
                .anyMatch(member -> member.epoch() != StreamsHeartbeat.TEMPORARY_LEAVE_EPOCH
                        && writing.contains(member.profile().topologyEpoch()));
    }

    /** Whether the version has no count that is still valid. */
    boolean needsCount(GroupDraft draft, Optional<TopologyVersion> version) {
        return !partitionCounts.isEmpty() && !hasCount(draft, version, historySequence(draft));
    }

    Response countRequest(GroupDraft draft, int number) {
        SortedMap<String, List<Integer>> partitions = new TreeMap<>();
        partitionCounts.forEach((topic, count) ->
                partitions.put(topic, IntStream.range(0, count).boxed().toList()));
        return new Response.CountUnreadRecords(number, historySequence(draft), Partitions.copyOf(partitions));
    }

    /** A member that joins or returns adds to the history, which makes an earlier count invalid. */
    private long historySequence(GroupDraft draft) {
        return isWritten ? UnreadRecords.WHILE_WRITTEN : draft.group().history().nextSequence();
    }

    /** Stores a gateway's count. Of the counts for several threads that join together, the first is enough. */
    static void onCounted(GroupDraft draft, UnreadRecordsCounted counted) {
        Optional<TopologyVersion> version = VersionRecords.stored(draft).find(counted.version());
        if (version.isPresent() && !hasCount(draft, version, counted.historySequence())) {
            UnreadRecords unread =
                    new UnreadRecords(counted.records(), draft.clock().wallMillis(), counted.historySequence());
            draft.emit(new TopologyVersionSet(version.get().withUnread(unread)));
        }
    }

    private static boolean hasCount(GroupDraft draft, Optional<TopologyVersion> version, long historySequence) {
        return version.flatMap(TopologyVersion::unread)
                .filter(count -> count.historySequence() == historySequence
                        && !draft.clock().hasPassedSince(count.countedAtMillis(), COUNT_LIFETIME_MILLIS))
                .isPresent();
    }

    /** The difference with the loss of unread records, unless the topics are drained. */
    TopologyDifference addLoss(TopologyDifference difference, Optional<UnreadRecords> count) {
        long records = count.map(UnreadRecords::records).orElse(UnreadRecords.UNKNOWN);
        if (partitionCounts.isEmpty() || (records == 0 && !isWritten)) {
            return difference;
        }
        String topics = " in repartition topic " + HistoryMessages.abbreviated(partitionCounts.keySet());
        String unread = records == UnreadRecords.UNKNOWN
                ? "any unread records" + topics + ", which could not be counted"
                : records + (records == 1 ? " unread record" : " unread records") + topics;
        return difference.withLoss(unread + (isWritten ? ", and what the running members still write there" : ""));
    }
}
