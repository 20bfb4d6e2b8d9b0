package io.muster.admin.load;

import static io.muster.admin.load.Measures.CATCH_UP;
import static io.muster.admin.load.Measures.MARGIN;
import static io.muster.admin.load.Measures.MAX_BUSY;
import static io.muster.admin.load.Measures.SETTLING;

import io.muster.admin.load.LoadAdvice.State;
import io.muster.admin.load.LoadPlanner.Outcome;
import io.muster.admin.load.Measures.OfMember;
import io.muster.admin.load.Measures.OfUnit;
import io.muster.core.load.Layout;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Computes how many members a group needs, in a feedback loop with an autoscaler. The recommendation rises while the group is overloaded and the last increase
 * has helped, and falls while all members keep up. A measured capacity determines the size of each step. Without one, the group shrinks only to try a smaller
 * size, or to take back an increase that gained nothing. Times and rates are as in {@link Measures}. Not thread-safe.
 */
final class GroupSize {
    /** If no capacity is known, a trial shrinks the group to this share of its members, or further if the units fit. */
    private static final double TRIAL = 2.0 / 3;
    /** With Kubernetes' default {@code maxSurge}, a rolling restart makes a group up to this many times as large. */
    private static final double SURGE = 1.25;
    /** An increase adds enough members to work off the backlog in this time. */
    private static final double DRAIN = 9;
    /** The longest wait before a failed step is retried: a day at the default interval. The wait grows fourfold with each failure. */
    private static final double MAX_WAIT = 24 * Measures.HORIZON;

    /** Whether trials are allowed. Without them, only a measured capacity or an increase that gained nothing can shrink the group. */
    boolean triesSmallerSizes;

    private int needed;
    /** When evidence last supported the recommendation. After {@link Measures#CATCH_UP} without any, it returns to the group's settled size. */
    private double concludedAt = Double.NEGATIVE_INFINITY;
    /** When the membership last changed or the group was last not calm. A group is calm if all members keep up and nearly all traffic is being read. */
    private double unsettledAt;

    private double calmAt;
    private List<String> memberIds = List.of();
    private double changedAt;
    /** The group's size, ignoring the members that a rolling restart adds or removes for a moment. */
    private int settledSize;
    /** Whether the group may still be starting: since the first sample, members have only joined, and the membership has never settled. */
    private boolean isStarting = true;

    private int firstSize;
    /** Whether the group's size has ever changed to the recommendation, which suggests that an autoscaler follows it. */
    private boolean isFollowed;

    /** The capacity of a typical member, or 0 if it is unknown. */
    private double capacity;
    /** The share by which the capacity may be too low. A group that has not been overloaded grows only if the higher capacity would not suffice. */
    private double capacityError;
    /** The highest pace that any member has shown. A capacity below the peak indicates a slowdown, which may soon pass. */
    private double peak;
    /** The rate per member at which the group last failed to keep up. */
    private double overloadingRate = Double.POSITIVE_INFINITY;
    /** The pace that the average member must have had for the last overload to end when it did. */
    private double drainPace;

    /** Whether the recommendation is deliberately too low for the known capacity, to test whether that capacity still holds. */
    private boolean isTrial;

    private double wait = 2 * CATCH_UP;
    private double retryAt;
    /** The overloaded group at the last decision. The next two fields hold it before its last increase, and before an increase that gained nothing. */
    private @Nullable GroupOutput last;

    private @Nullable GroupOutput beforeStep;
    private @Nullable GroupOutput cap;

    /** The size before an increase that gained nothing. The value is 0 if there was none, the group is back at that size, or the increase was long ago. */
    private int sizeToRestore;

    void onSample(double now, Measures measures, Outcome outcome, double targetBusy) {
        int size = measures.members().size();
        if (!measures.memberIds().equals(memberIds)) {
            isFollowed |= size == needed && size != settledSize;
            isStarting &= size > memberIds.size();
            memberIds = measures.memberIds();
            changedAt = now;
        }
        boolean isSettled = now - changedAt >= SETTLING;
        isStarting &= !isSettled;
        firstSize = firstSize == 0 ? size : firstSize;
        boolean hasGrown = isStarting && size > Math.ceil(SURGE * firstSize);
        settledSize = settledSize == 0 || isSettled || hasGrown ? size : settledSize;
        if (measures.layout().awaitsWarmUps() && last != null) {
            // The last step takes effect only when the warm-ups finish.
            changedAt = now;
            concludedAt = now;
            return;
        }
        boolean isDue = now - concludedAt >= CATCH_UP;
        boolean isCalm = measures.count(OfMember::keepsUp) == size
                && measures.total(OfUnit::arrivals) <= MARGIN * measures.total(OfUnit::rate);
        unsettledAt = isCalm ? Math.max(unsettledAt, changedAt) : now;
        calmAt = isCalm ? now : calmAt;
        needed = isDue && cap == null ? settledSize : needed;
        peak = Math.max(peak, measures.max(OfMember::isKnown, OfMember::proven));
        if (measures.count(OfMember::isOverloaded) > 0) {
            if (isSettled || last == null || isDue) {
                onOverload(GroupOutput.of(now, measures), measures, outcome, targetBusy);
            }
        } else if (measures.count(member -> member.state() == State.UNKNOWN) == 0) {
            if (last != null && measures.count(OfMember::isBehind) == 0) {
                onRecovery((measures.total(OfUnit::rate) + last.backlog() / (now - last.at() + 1)) / size);
            }
            if (cap == null) {
                reviseCapacity(now, measures);
                withoutOverload(now, measures, targetBusy);
            }
        }
        sizeToRestore = size > sizeToRestore && now < retryAt + 2 * CATCH_UP ? sizeToRestore : 0;
        boolean keepsSize = !triesSmallerSizes && !isMeasured() && sizeToRestore == 0;
        if (keepsSize || (cap == null && now - calmAt >= SETTLING)) {
            // A group that is behind, stuck or paused keeps its members, even if its capacity is known.
            needed = Math.max(needed, Math.min(size, settledSize));
        }
        int most = Math.max(measures.units().size(), keepsSize ? settledSize : 0);
        needed = Math.max(1, Math.min(needed, most));
    }

    private void onOverload(GroupOutput output, Measures measures, Outcome outcome, double targetBusy) {
        concludedAt = output.at();
        last = output;
        drainPace = 0;
        if (cap != null && output.at() < retryAt && Math.abs(output.throughput() / cap.throughput() - 1) < 1 / 3.0) {
            return;
        }
        if (retryAt > 0 && output.at() >= retryAt && (cap != null || output.size() <= needed)) {
            wait = Math.min(MAX_WAIT, 4 * wait);
        }
        GroupOutput before = beforeStep != null && output.isCappedLike(beforeStep) ? beforeStep : output;
        // One added member does not prove a cap, because records may have become costlier at the same time.
        cap = output.size() > before.size() + 1 ? before : null;
        boolean hasMoves = outcome.verdict() == LoadAdvice.Verdict.MOVE;
        // An autoscaler must not wait forever for moves that are disabled or blocked.
        boolean isUnheeded =
                hasMoves && isFollowed && measures.max(OfMember::isOverloaded, OfMember::overloadedFor) > CATCH_UP / 2;
        boolean canBeSplit = Packing.canBeSplit(measures, hasMoves && !isUnheeded);
        beforeStep = cap == null && canBeSplit && outcome.culprit() == Layout.NOBODY ? before : null;
        retryAt = output.at() + (cap != null || output.capacity() < peak ? wait : Math.max(wait, MAX_WAIT / 4));
        sizeToRestore = cap == null ? 0 : cap.size();
        isTrial = false;
        capacityError = 0;
        if (cap != null) {
            needed = cap.size();
            capacity = 0;
            overloadingRate = Double.POSITIVE_INFINITY;
        } else if ((outcome.needsMoreMembers() || isUnheeded) && canBeSplit) {
            grow(output, measures, targetBusy);
        } else {
            capacity = isTypical(output.capacity(), measures) ? output.capacity() : capacity;
            needed = Math.min(measures.members().size(), Math.max(needed, settledSize));
        }
    }

    private void grow(GroupOutput output, Measures measures, double targetBusy) {
        double rate = measures.total(OfUnit::rate);
        overloadingRate = rate > output.throughput() ? rate / output.size() : overloadingRate;
        capacity = Math.max(output.capacity(), measures.max(OfMember::isKnown, OfMember::proven));
        int toDrain = Packing.loosely(measures, unit -> unit.rate() + unit.backlog() / DRAIN, capacity);
        // The step must exceed 10%, because Kubernetes' autoscaler ignores smaller changes.
        needed = Math.max(
                (int) (MARGIN * output.size()) + 1,
                Math.max(toDrain, Packing.atTarget(measures, capacity, targetBusy)));
    }

    /** Whether a measured capacity can stand for all members. A capacity that is not clearly above what others handle may be that of a slow member. */
    private static boolean isTypical(double measured, Measures measures) {
        return measured > MARGIN * measures.max(OfMember::keepsUp, OfMember::handled);
    }

    private void onRecovery(double pace) {
        drainPace = pace;
        overloadingRate = pace > MARGIN * overloadingRate ? Double.POSITIVE_INFINITY : overloadingRate;
        last = null;
        beforeStep = null;
        cap = null;
    }

    /** Discards a capacity that the members have exceeded, and measures a new one from members that are working off a burst in a single topic. */
    private void reviseCapacity(double now, Measures measures) {
        if (Math.max(drainPace, measures.max(OfMember::isKnown, OfMember::proven)) > MARGIN * capacity) {
            capacity = 0;
        }
        Predicate<OfMember> drains =
                member -> member.isSaturated() && member.paceByKey().size() == 1;
        double measured = measures.median(drains, OfMember::capacity);
        double error = measures.median(drains, OfMember::timingError);
        if ((capacity == 0 || error < capacityError) && isTypical(measured, measures)) {
            capacity = measured;
            capacityError = error;
            retryAt = now + (capacity < peak ? wait : MAX_WAIT / 4);
        }
    }

    private void withoutOverload(double now, Measures measures, double targetBusy) {
        int size = measures.members().size();
        double rate = measures.total(OfUnit::arrivals);
        double calmFor = now - unsettledAt;
        // Records may have become cheaper to process, which shows only at a size that should be too small.
        int tooFew = capacity == 0 ? 0 : (int) (rate / capacity / MARGIN);
        if (isTrial && size > tooFew && now - retryAt > 2 * CATCH_UP) {
            // The autoscaler has not followed the trial, probably because of its minimum size.
            retryAt = now + MAX_WAIT;
        }
        isTrial = triesSmallerSizes && isFollowed && now >= retryAt && tooFew > 0;
        if (isTrial) {
            needed = tooFew;
            capacity = size <= tooFew && calmFor >= CATCH_UP ? 0 : capacity;
        } else if (capacity > 0) {
            // Until the overload has ended, only onOverload may add or remove members.
            int most = Math.max(
                    settledSize,
                    last != null ? needed : Packing.atTarget(measures, capacity / (1 - capacityError), targetBusy));
            needed = Math.min(
                    most,
                    Math.max(
                            last == null ? 0 : Math.min(needed, size),
                            Packing.atTarget(measures, capacity, targetBusy)));
        } else if (calmFor >= SETTLING) {
            double handled = Math.max(drainPace, measures.max(OfMember::keepsUp, OfMember::handled));
            needed = triesSmallerSizes
                    ? Math.min((int) Math.round(TRIAL * size), Packing.tightly(measures, handled))
                    : sizeToRestore > 0 ? sizeToRestore : size;
        }
        if (now < retryAt) {
            needed = Math.max(needed, Math.min(size, (int) (rate / (MAX_BUSY * overloadingRate)) + 1));
        }
        concludedAt = capacity > 0 || calmFor >= SETTLING ? now : concludedAt;
    }

    /** Returns the recommended number of members, or empty before the first sample. */
    OptionalInt needed() {
        return needed == 0 ? OptionalInt.empty() : OptionalInt.of(needed);
    }

    boolean isMeasured() {
        return capacity > 0 && !isTrial;
    }

    /** Whether more members have failed to raise the throughput. The members then wait for a shared resource, so moves would not help either. */
    boolean isCapped() {
        return cap != null;
    }
}
