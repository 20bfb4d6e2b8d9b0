package io.muster.session;

import io.muster.session.BrokerOffsets.Position;
import io.muster.session.BrokerOffsets.Reading;
import io.muster.session.BrokerOffsets.Wanted;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Reads from the brokers how far many groups have got, with a few requests for all of them. Thread-safe; no method blocks. */
public interface BatchedOffsets {
    /** What {@link #countLeadingGaps} counts in a topic that Muster's principal may not READ. */
    long DENIED = -1;

    /**
     * As {@link BrokerOffsets#read} for each group. A group or a broker that fails does not fail the others.
     *
     * @param wanted by group id
     */
    Map<String, CompletableFuture<Reading>> readAll(Map<String, Wanted> wanted);

    /**
     * Counts the transaction markers and aborted records between the committed offset and the next record, as far as one fetch shows
     * them. Never fails.
     *
     * @param positions each with both offsets
     * @return lacks those for which the brokers' answers had no room
     */
    CompletableFuture<Map<Position, Long>> countLeadingGaps(Set<Position> positions);
}
