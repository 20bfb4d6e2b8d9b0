package io.muster.gateway.broker.producer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.core.value.claim.TransactionalProducer;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The latest unbroken run of epochs that each producer has got by ending transactions through this gateway (KIP-890). A successor gets its
 * first epoch from InitProducerId, which breaks the run. So all epochs of a run are one producer's. Thread-safe.
 */
public final class EpochBumps {
    /** About 5 MB. Those that ended a transaction longest ago are forgotten. */
    static final int MAX_PRODUCERS = 50_000;

    @GuardedBy("this")
    private final Map<Long, Run> byProducerId = new LinkedHashMap<>();

    private record Run(int first, int last) {
        /** The broker answers a repeated request as it did the first. */
        boolean isContinuedBy(int endedEpoch) {
            return endedEpoch == last || endedEpoch == last - 1;
        }
    }

    /** A broker has answered an EndTxn of this epoch with the next one. */
    public synchronized void add(long producerId, int endedEpoch) {
        Run before = byProducerId.remove(producerId);
        int first = before != null && before.isContinuedBy(endedEpoch) ? before.first() : endedEpoch;
        byProducerId.put(producerId, new Run(first, endedEpoch + 1));
        if (byProducerId.size() > MAX_PRODUCERS) {
            byProducerId.remove(byProducerId.keySet().iterator().next());
        }
    }

    /** Whether the producer has come to this epoch by ending its own transactions. */
    synchronized boolean hasReached(TransactionalProducer producer, int epoch) {
        Run run = byProducerId.get(producer.producerId());
        return run != null && run.first() <= producer.maxEpoch() && run.last() == epoch;
    }
}
