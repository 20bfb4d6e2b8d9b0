package io.muster.admin.health;

import io.muster.admin.load.LoadAdvice;
import io.muster.admin.load.LoadTracker;
import io.muster.core.load.Layout;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One group's load during one leadership. Any thread may call {@link #last}; the other methods are confined to the sampler's thread. */
final class TrackedLoad {
    private static final long GROUP_BYTES = 600;

    /**
     * @param obstacle why no unit may move now, as in {@link Layout}; empty if moves are allowed
     * @param isBehind whether any member is known to be behind
     */
    record Result(LoadAdvice advice, String obstacle, boolean isBehind) {}

    final LoadTracker tracker;

    private final long intervalMillis;
    private final BooleanSupplier stillLeads;
    private volatile @Nullable Result last;

    /** Readings that began before this monotonic time are out of date, because a newer reading or a plan has overtaken them. */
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

    /** Returns the latest result, or empty once the leadership has ended and while the group has no members. */
    Optional<Result> last() {
        return Optional.ofNullable(last).filter(result -> isCurrent());
    }

    /** Returns how many partitions or tasks this leader has moved. A submitted plan counts unless the shard refused it. */
    long moves() {
        return moves;
    }

    /** Whether a reading is usable. With a slow broker, batches overlap, and readings arrive out of order or too close together to show a rate. */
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

    /** Returns the recommended size from the last sample in which the group had members. */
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
