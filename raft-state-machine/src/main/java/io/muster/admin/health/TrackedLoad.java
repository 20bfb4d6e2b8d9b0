package io.muster.admin.health;

import io.muster.core.load.Layout;
import io.muster.core.load.LoadAdvice;
import io.muster.core.load.LoadTracker;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One group's load in one leadership. Any thread may call {@link #last}; the rest is confined to the sampler's thread. */
final class TrackedLoad {
    private static final long GROUP_BYTES = 600;

    /**
     * @param obstacle that of the layout
     * @param isBehind whether a member is, as far as is known
     */
    record Result(LoadAdvice advice, String obstacle, boolean isBehind) {}

    final LoadTracker tracker;

    private final long intervalMillis;
    private final BooleanSupplier stillLeads;
    private volatile @Nullable Result last;

    /** Readings that were begun before this monotonic time show the past. */
    private long notBeforeMillis = Long.MIN_VALUE;

    private long lastReadMillis = Long.MIN_VALUE;
    private boolean awaitsAnswer;
    private long moves;
    private OptionalInt membersNeeded = OptionalInt.empty();

    TrackedLoad(long intervalMillis, BooleanSupplier stillLeads) {
        this.tracker = new LoadTracker(intervalMillis);
        this.intervalMillis = intervalMillis;
        this.stillLeads = stillLeads;
    }

    static long bytes(Layout layout) {
        return GROUP_BYTES
                + (long) LoadTracker.UNIT_BYTES * layout.units().size()
                + (long) LoadTracker.MEMBER_BYTES * layout.members().size();
    }

    boolean isCurrent() {
        return stillLeads.getAsBoolean();
    }

    /** Empty once the leadership has ended, and while the group has no members. */
    Optional<Result> last() {
        return Optional.ofNullable(last).filter(result -> isCurrent());
    }

    /** The partitions or tasks that this leader has moved. */
    long moves() {
        return moves;
    }

    /** Batches overlap when a broker is slow. Their readings then come out of order, or too close together to show a rate. */
    boolean accepts(long begunMillis, long readMillis) {
        return !awaitsAnswer && begunMillis >= notBeforeMillis && readMillis - intervalMillis / 2 >= lastReadMillis;
    }

    void onSample(Result result, long begunMillis, long readMillis) {
        last = result;
        membersNeeded = result.advice().membersNeeded();
        notBeforeMillis = begunMillis;
        lastReadMillis = readMillis;
    }

    void onEmpty() {
        last = null;
    }

    /** As of the last sample with members. */
    OptionalInt membersNeeded() {
        return membersNeeded;
    }

    void onSubmitted() {
        awaitsAnswer = true;
    }

    void onRefused() {
        awaitsAnswer = false;
    }

    void onApplied(LoadAdvice advice, long nowMillis) {
        awaitsAnswer = false;
        notBeforeMillis = nowMillis;
        moves += advice.plan().moves().size();
        tracker.onApplied(advice);
    }
}
