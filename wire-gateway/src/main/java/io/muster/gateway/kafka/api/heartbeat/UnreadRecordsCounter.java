package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand.AbandonedTopicsCounted;
import io.muster.core.message.StreamsCommand.UnreadRecordsCounted;
import io.muster.core.value.GroupError;
import io.muster.core.value.TopologyVersion.UnreadRecords;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.PartitionBacklogs;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the unread records of repartition topics that a topology version removes, and reports them to the coordinator. */
final class UnreadRecordsCounter {
    private static final Response RETRY = new Response.Refused(
            GroupError.COORDINATOR_LOAD_IN_PROGRESS,
            "The topology removes a repartition topic, whose unread records are being counted.");

    private final Coordinator coordinator;
    private final PartitionBacklogs backlogs;

    /** The ids of the groups with a count in flight. A count costs Muster's own principal several requests, and all threads join at once. */
    private final Set<String> counting = ConcurrentHashMap.newKeySet();

    UnreadRecordsCounter(Coordinator coordinator, PartitionBacklogs backlogs) {
        this.coordinator = coordinator;
        this.backlogs = backlogs;
    }

    /** For topics that have lost their last reader. Nothing waits for the report. */
    void countAbandoned(String groupId, Partitions<String> partitions) {
        List<String> topics = List.copyOf(partitions.byKey().keySet());
        var unused = backlogs.count(groupId, partitions)
                .thenCompose(records -> coordinator.submit(
                        new AbandonedTopicsCounted(groupId, topics, records.orElse(UnreadRecords.UNKNOWN))));
    }

    /** Completes with a retriable error: once the count is reported, or at once if the group has one in flight. */
    CompletableFuture<Response> count(String groupId, Response.CountUnreadRecords request) {
        if (!counting.add(groupId)) {
            return CompletableFuture.completedFuture(RETRY);
        }
        return CompletableFuture.completedFuture(request.partitions())
                .thenCompose(partitions -> backlogs.count(groupId, partitions))
                .thenApply(records -> records.orElse(UnreadRecords.UNKNOWN))
                .thenCompose(records -> coordinator.submit(
                        new UnreadRecordsCounted(groupId, request.version(), request.historySequence(), records)))
                .whenComplete((reported, failure) -> counting.remove(groupId))
                .thenApply(reported -> RETRY);
    }
}
