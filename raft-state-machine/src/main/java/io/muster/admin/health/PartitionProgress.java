package io.muster.admin.health;

import io.muster.rpc.proto.AdminWire.PartitionLag;
import io.muster.session.BrokerOffsets.Position;

/** One group's way through one partition, as far as samples have shown it. Times are milliseconds since 1970. Not thread-safe. */
final class PartitionProgress {
    private static final long NONE = -1;
    private static final int MAX_ENDS = 12;

    /** A longer tail is taken for records without a look. */
    private static final long MAX_MARKERS = 1_000;

    /** The end offsets after {@link #firstWaiting}, and the last one before them. */
    private final ThinnedSeries ends = new ThinnedSeries(1, MAX_ENDS);

    private long committed = NONE;
    private long end = NONE;
    private boolean endHasMoved;

    /** The offsets before this one are read, or may be transaction markers, which a group need never commit. */
    private long firstWaiting = NONE;

    /** The end up to which the brokers were asked for markers. */
    private long checkedEnd = NONE;

    private long stalledSinceMillis = NONE;

    /** The time of the last sample, if that had an end offset and a member held the partition. */
    private long heldAtMillis = NONE;

    /** How much of the stall lay between two such samples. A consumer that a record crashes again and again adds up. */
    private long heldStalledMillis;

    /** @param held whether a member has the partition; which one does not matter, since a poison record stops them all */
    void onSample(Position position, boolean held, long nowMillis) {
        long nowCommitted = position.committed().orElse(NONE);
        if (nowCommitted != committed) {
            committed = nowCommitted;
            firstWaiting = committed == NONE ? NONE : committed + 1;
            checkedEnd = NONE;
            stalledSinceMillis = NONE;
        }
        long heldBeforeMillis = heldAtMillis;
        heldAtMillis = held && position.end().isPresent() ? nowMillis : NONE;
        if (stalledSinceMillis == NONE) {
            heldStalledMillis = 0;
        } else if (heldBeforeMillis != NONE && heldAtMillis != NONE) {
            heldStalledMillis += Math.max(0, nowMillis - heldBeforeMillis);
        }
        position.end().ifPresent(nowEnd -> onEnd(nowEnd, nowMillis));
    }

    /** While Muster cannot read the offsets, members probably cannot commit them. */
    void onFailedSample() {
        heldAtMillis = NONE;
    }

    private void onEnd(long nowEnd, long nowMillis) {
        endHasMoved = nowEnd != end;
        end = nowEnd;
        if (firstWaiting == NONE) {
            // Without a commit the group may have begun at the end.
            firstWaiting = end + 1;
        }
        // The end of a topic that was created anew, or of a late reading, is lower than earlier ones.
        while (ends.size() > 0 && ends.valueAt(ends.size() - 1, 0) > end) {
            ends.remove(ends.size() - 1);
        }
        ends.add(nowMillis, end);
        while (ends.size() > 1 && ends.valueAt(1, 0) <= firstWaiting) {
            ends.remove(0);
        }
        if (end <= firstWaiting) {
            stalledSinceMillis = NONE;
        } else if (stalledSinceMillis == NONE) {
            stalledSinceMillis = nowMillis;
        }
    }

    /** Whether a member holds it, and members have done so for this long while records waited and nothing was committed. */
    boolean isStalledFor(long millis) {
        return stalledSinceMillis != NONE && heldAtMillis != NONE && heldStalledMillis >= millis;
    }

    /** Whether what waits is short, is not growing, and has not been looked at. */
    boolean mayBeDrained() {
        return committed != NONE && !endHasMoved && checkedEnd != end && end - committed <= MAX_MARKERS;
    }

    void onChecked(Position position, boolean drained) {
        if (position.committed().orElse(NONE) != committed) {
            return;
        }
        checkedEnd = position.end().orElseThrow();
        if (drained) {
            firstWaiting = Math.max(firstWaiting, checkedEnd);
            stalledSinceMillis = NONE;
        }
    }

    /** Adds what the past shows to the last sample, which must have had an end offset. */
    void describe(PartitionLag.Builder lag, long nowMillis) {
        if (stalledSinceMillis != NONE) {
            lag.setStalledSinceMillis(stalledSinceMillis);
        }
        if (committed == NONE) {
            return;
        }
        if (end <= firstWaiting) {
            lag.setLagMillis(0);
        } else if (ends.valueAt(0, 0) > firstWaiting) {
            lag.setLagMillis(nowMillis - ends.timeAt(0)).setLagMillisIsLowerBound(true);
        } else {
            lag.setLagMillis(nowMillis - writtenAtMillis());
        }
    }

    /** Assumes that records came evenly between the two samples around the first waiting one. */
    private long writtenAtMillis() {
        double share = (double) (firstWaiting + 1 - ends.valueAt(0, 0)) / (ends.valueAt(1, 0) - ends.valueAt(0, 0));
        return ends.timeAt(0) + Math.round(share * (double) (ends.timeAt(1) - ends.timeAt(0)));
    }
}
