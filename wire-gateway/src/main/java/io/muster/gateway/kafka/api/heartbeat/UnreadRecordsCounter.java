package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand.UnreadRecordsCounted;
import io.muster.core.value.GroupError;
import io.muster.core.value.TopologyVersion.UnreadRecords;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.session.BrokerOffsets;
import io.muster.session.BrokerOffsets.Position;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Counts the unread records of the repartition topics that a joining member's topology removes, and reports them to the coordinator. */
record UnreadRecordsCounter(Coordinator coordinator, BrokerOffsets offsets) {
    private static final Response RETRY = new Response.Refused(
            GroupError.COORDINATOR_LOAD_IN_PROGRESS,
            "The topology removes a repartition topic, whose unread records are being counted.");

    /** Completes with a retriable error, once the coordinator can decide on the client's next join. */
    CompletableFuture<Response> count(String groupId, Response.CountUnreadRecords request) {
        return offsets.read(groupId, request.partitions())
                .thenApply(reading -> sum(reading.partitions(), request.partitions()))
                .exceptionally(failure -> UnreadRecords.UNKNOWN)
                .thenCompose(records -> coordinator.submit(
                        new UnreadRecordsCounted(groupId, request.version(), request.historySequence(), records)))
                .thenApply(reported -> RETRY);
    }

    /** The sum is never too low: transaction markers count, and so does all of a partition without a committed offset. */
    static long sum(List<Position> positions, Partitions<String> wanted) {
        List<Position> known = positions.stream()
                .filter(position -> wanted.contains(position.topic(), position.partition())
                        && position.end().isPresent())
                .toList();
        return known.size() < wanted.size()
                ? UnreadRecords.UNKNOWN
                : known.stream().mapToLong(UnreadRecordsCounter::unread).sum();
    }

    /** An offset beyond the end belongs to an earlier topic of that name. */
    private static long unread(Position position) {
        long end = position.end().getAsLong();
        long committed = position.committed().orElse(0);
        return committed > end ? end : end - committed;
    }
}
