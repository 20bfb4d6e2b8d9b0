package io.muster.gateway.broker.seek;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.muster.core.value.steering.PrecedingRecords;
import io.muster.gateway.broker.AbortedBatches;
import io.muster.gateway.broker.RecordFetcher;
import io.muster.support.Futures;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/** Counts the records of a partition from one offset up to a record that is to be skipped. For one use. */
final class RecordCounter {
    private static final int MAX_FETCHES = 64;
    private final TopicPartition partition;
    private final long target;
    /** All offsets before it are counted. */
    private long next;

    private long records;
    private long aborted;
    private boolean targetFound;
    private boolean throttled;
    private int fetches;

    RecordCounter(TopicPartition partition, long from, long target) {
        this.partition = partition;
        this.next = from;
        this.target = target;
    }

    /** What a quota still holds back at the deadline stays unchecked. */
    CompletableFuture<PrecedingRecords> count(RecordFetcher fetcher, Node leader, long deadlineNanos) {
        return fetchRest(fetcher, leader, deadlineNanos).exceptionallyCompose(failure -> {
            throttled = Futures.unwrap(failure) instanceof ThrottlingQuotaExceededException;
            return throttled ? completedFuture(result()) : failedFuture(failure);
        });
    }

    private CompletableFuture<PrecedingRecords> fetchRest(RecordFetcher fetcher, Node leader, long deadlineNanos) {
        return fetcher.fetch(leader, Map.of(partition, next), RecordFetcher.MAX_BYTES, deadlineNanos)
                .thenCompose(partitions -> {
                    FetchResponseData.PartitionData fetched = partitions.get(partition);
                    if (fetched == null) {
                        throw SeekPartitions.unavailable("the brokers said nothing of " + partition);
                    }
                    return add(fetched) ? fetchRest(fetcher, leader, deadlineNanos) : completedFuture(result());
                });
    }

    /** Returns whether to fetch again. A fetch at an open transaction has no batches. */
    boolean add(FetchResponseData.PartitionData fetched) {
        if (fetched.errorCode() != Errors.NONE.code()) {
            throw SeekRefusal.orRetry(Errors.forCode(fetched.errorCode()), partition);
        }
        long before = next;
        AbortedBatches transactions = new AbortedBatches(fetched);
        for (RecordBatch batch : FetchResponse.recordsOrFail(fetched).batches()) {
            boolean isAborted = transactions.isAborted(batch);
            if (!batch.isControlBatch() && batch.baseOffset() <= target) {
                long count = countIn(batch, next, target);
                aborted += isAborted ? count : 0;
                records += isAborted ? 0 : count;
                targetFound |= countIn(batch, target, target + 1) > 0;
            }
            next = Math.max(next, batch.nextOffset());
        }
        fetches++;
        return next > before && next <= target && fetches < MAX_FETCHES;
    }

    PrecedingRecords result() {
        return new PrecedingRecords(
                records, aborted, Math.max(0, target - next), next > target && !targetFound, throttled);
    }

    /** The header is enough, unless the range cuts a batch that compaction has thinned. {@code to} is exclusive. */
    private static long countIn(RecordBatch batch, long from, long to) {
        long span = batch.nextOffset() - batch.baseOffset();
        long overlap = Math.max(0, Math.min(to, batch.nextOffset()) - Math.max(from, batch.baseOffset()));
        Integer size = batch.countOrNull();
        if (overlap == 0) {
            return 0;
        }
        if (size != null && (size == span || overlap == span)) {
            return Math.min(size, overlap);
        }
        long count = 0;
        try (var each = ((MutableRecordBatch) batch).skipKeyValueIterator(BufferSupplier.NO_CACHING)) {
            while (each.hasNext()) {
                long offset = each.next().offset();
                count += offset >= from && offset < to ? 1 : 0;
            }
        }
        return count;
    }
}
