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
import java.util.concurrent.CompletableFuture;

/** Counts the unread records of repartition topics that a topology version removes, and reports them to the coordinator. */
record UnreadRecordsCounter(Coordinator coordinator, PartitionBacklogs backlogs) {
    private static final Response RETRY = new Response.Refused(
            GroupError.COORDINATOR_LOAD_IN_PROGRESS,
            "The topology removes a repartition topic, whose unread records are being counted.");

    /** For topics that have lost their last reader. Nothing waits for the report. */
    void countAbandoned(String groupId, Partitions<String> partitions) {
        List<String> topics = List.copyOf(partitions.byKey().keySet());
        var unused = backlogs.count(groupId, partitions)
                .thenCompose(records -> coordinator.submit(
                        new AbandonedTopicsCounted(groupId, topics, records.orElse(UnreadRecords.UNKNOWN))));
    }

    /** Completes with a retriable error, once the coordinator can decide on the client's next join. */
    CompletableFuture<Response> count(String groupId, Response.CountUnreadRecords request) {
        return backlogs.count(groupId, request.partitions())
                .thenApply(records -> records.orElse(UnreadRecords.UNKNOWN))
                .thenCompose(records -> coordinator.submit(
                        new UnreadRecordsCounted(groupId, request.version(), request.historySequence(), records)))
                .thenApply(reported -> RETRY);
    }
}
