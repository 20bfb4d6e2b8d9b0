package io.muster.gateway.broker;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.muster.gateway.upstream.UpstreamException;
import io.muster.support.Futures;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Fetches batches as a {@code read_committed} consumer would, as Muster's own principal. A fetch quota can mute a connection for long, so
 * no other request uses these. Thread-safe.
 */
public final class RecordFetcher {
    /** Of one response, unless its first batch is larger. */
    public static final int MAX_BYTES = 1024 * 1024;

    /** The last version that names topics. */
    private static final short VERSION = 12;

    /** A broker may name a few milliseconds again and again until its quota window moves on, and reads the log each time. */
    private static final int MIN_BACKOFF_MILLIS = 250;

    private final BrokerNetwork network;
    private final BrokerCalls calls;

    /** The limits are those of {@link BrokerCalls}. */
    public RecordFetcher(BrokerNetwork network, KnownBrokers brokers, int timeoutMillis, long maxQueuedMillis) {
        this.network = network;
        this.calls = new BrokerCalls(network, brokers, timeoutMillis, maxQueuedMillis);
    }

    /**
     * Reads each partition from its offset on. A broker that is over a quota answers without partitions, so the fetch is repeated after
     * the throttle time. If that is past the deadline, it fails with Kafka's {@code ThrottlingQuotaExceededException}.
     *
     * @param deadlineNanos on the network's clock
     */
    public CompletableFuture<Map<TopicPartition, PartitionData>> fetch(
            Node leader, Map<TopicPartition, Long> offsets, int maxPartitionBytes, long deadlineNanos) {
        return calls.call(leader, request(offsets, maxPartitionBytes), FetchResponse.class)
                .thenApply(response -> {
                    Map<TopicPartition, PartitionData> fetched = response.responseData(Map.of(), VERSION);
                    if (fetched.isEmpty() && response.throttleTimeMs() > 0) {
                        throw UpstreamException.throttled(leader, response.throttleTimeMs());
                    }
                    return fetched;
                })
                .exceptionallyCompose(failure -> {
                    if (!(Futures.unwrap(failure) instanceof ThrottlingQuotaExceededException throttled)) {
                        return failedFuture(failure);
                    }
                    int waitMillis = Math.max(throttled.throttleTimeMs(), MIN_BACKOFF_MILLIS);
                    if (deadlineNanos - network.nanoTime() < TimeUnit.MILLISECONDS.toNanos(waitMillis)) {
                        return failedFuture(failure);
                    }
                    return network.submit(() -> network.after(waitMillis))
                            .thenCompose(over -> fetch(leader, offsets, maxPartitionBytes, deadlineNanos));
                });
    }

    private static FetchRequest.Builder request(Map<TopicPartition, Long> offsets, int maxPartitionBytes) {
        Map<TopicPartition, FetchRequest.PartitionData> starts = new LinkedHashMap<>();
        offsets.forEach((partition, offset) -> starts.put(
                partition,
                new FetchRequest.PartitionData(
                        Uuid.ZERO_UUID,
                        offset,
                        FetchRequest.INVALID_LOG_START_OFFSET,
                        maxPartitionBytes,
                        Optional.empty())));
        return FetchRequest.Builder.forConsumer(VERSION, /* maxWait= */ 0, /* minBytes= */ 0, starts)
                .isolationLevel(IsolationLevel.READ_COMMITTED)
                .setMaxBytes(MAX_BYTES);
    }
}
