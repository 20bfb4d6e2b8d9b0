package io.muster.core.state;

import static io.muster.core.state.LeaderMemory.NEVER;

import io.muster.core.collection.SafeCopies;
import io.muster.core.value.assignment.TaskOffset;
import java.util.List;
import java.util.Map;

/**
 * The state of reading changelog end offsets.
 *
 * @param askedAtMillis when the pending request was sent; {@link LeaderMemory#NEVER} if none is pending
 * @param stale whether members reported other offsets since a gateway was asked, or its answer was incomplete
 * @param failures consecutive incomplete answers, for back-off
 * @param notBeforeMillis no further request before this time; {@link LeaderMemory#NEVER} exactly if there are no failures
 * @param readAtMillis time of the last answer; {@link LeaderMemory#NEVER} if there was none
 * @param ends the sums of ends in that answer, by topology epoch and ordered by task; empty if there was none
 */
public record EndOffsetReading(
        long askedAtMillis,
        boolean stale,
        int failures,
        long notBeforeMillis,
        long readAtMillis,
        Map<Integer, List<TaskOffset>> ends) {
    public static final EndOffsetReading IDLE = new EndOffsetReading(NEVER, false, 0, NEVER, NEVER, Map.of());

    public EndOffsetReading {
        ends = SafeCopies.mapOf(ends);
    }

    public EndOffsetReading askedAt(long millis) {
        return new EndOffsetReading(millis, false, failures, notBeforeMillis, readAtMillis, ends);
    }

    public EndOffsetReading toBeReadAgain() {
        return new EndOffsetReading(askedAtMillis, true, failures, notBeforeMillis, readAtMillis, ends);
    }

    public EndOffsetReading readAt(long millis, Map<Integer, List<TaskOffset>> sums) {
        return new EndOffsetReading(NEVER, stale, 0, NEVER, millis, sums);
    }

    public EndOffsetReading failed(long notBefore) {
        return new EndOffsetReading(NEVER, true, failures + 1, notBefore, readAtMillis, ends);
    }
}
