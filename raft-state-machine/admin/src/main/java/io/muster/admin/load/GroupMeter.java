package io.muster.admin.load;

import static io.muster.admin.load.Measures.CATCH_UP;
import static io.muster.core.load.Layout.NOBODY;

import io.muster.admin.load.LoadAdvice.State;
import io.muster.admin.load.Measures.OfMember;
import io.muster.admin.load.Measures.OfUnit;
import io.muster.admin.load.UnitRate.Step;
import io.muster.core.load.Layout;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Turns samples of a group's offsets into {@link Measures}. Not thread-safe. */
final class GroupMeter {
    /** A member has a backlog only if its commits leave at least this many offsets behind. */
    private static final int MIN_BACKLOG = 5;

    final TopicCosts costs = new TopicCosts();
    private final long intervalMillis;
    private Map<UnitId, UnitRate> rates = Map.of();
    private Map<String, MemberPace> paces = Map.of();
    private double overloadedAt = Double.NEGATIVE_INFINITY;

    GroupMeter(long intervalMillis) {
        this.intervalMillis = intervalMillis;
    }

    /** The totals of one member's units in one sample. */
    private static final class Share {
        Step step = Step.NOTHING;
        /** The backlog of only those units that had a commit. A partition that stands still while the others are drained says nothing about the pace. */
        long waitingAfterCommit;

        final Map<String, Double> processedByKey = new HashMap<>();
        double rate;
        boolean hasStuck;
    }

    /** @param restedAt when the group was last at rest: all members kept up, and no backlog had been measured for {@link Measures#CATCH_UP} */
    Measures onSample(
            double now,
            Layout layout,
            Function<UnitId, Optional<OffsetSample>> offsets,
            LoadWeights stored,
            double restedAt) {
        Map<UnitId, UnitRate> knownRates = rates;
        Map<String, MemberPace> knownPaces = paces;
        rates = new HashMap<>();
        paces = new HashMap<>();
        List<Share> shares = new ArrayList<>();
        for (Layout.Member member : layout.members()) {
            paces.put(
                    member.id(),
                    Objects.requireNonNullElseGet(knownPaces.get(member.id()), () -> new MemberPace(costs)));
            shares.add(new Share());
        }
        long[] waiting = new long[layout.units().size()];
        for (int index = 0; index < waiting.length; index++) {
            Layout.Unit unit = layout.units().get(index);
            rates.put(unit.id(), Objects.requireNonNullElseGet(knownRates.get(unit.id()), UnitRate::new));
            waiting[index] = read(now, layout, unit, offsets, shares);
        }
        List<OfMember> members = new ArrayList<>();
        for (int member = 0; member < shares.size(); member++) {
            MemberPace pace = paceOf(layout, member);
            Share share = shares.get(member);
            feed(now, pace, share);
            double storedCapacity =
                    stored.capacityOf(layout.members().get(member).stableId());
            OfMember measured =
                    pace.measure(now, share.rate, now - overloadedAt < 2 * CATCH_UP, restedAt, storedCapacity);
            overloadedAt = measured.isOverloaded() && pace.staysBehind() ? now : overloadedAt;
            members.add(
                    share.hasStuck && !measured.isBehind()
                            ? measured.with(State.STUCK, measured.capacity(), measured.handled())
                            : measured);
        }
        return new Measures(layout, units(layout, members, waiting), members);
    }

    private List<OfUnit> units(Layout layout, List<OfMember> members, long[] waiting) {
        List<OfUnit> units = new ArrayList<>();
        for (int index = 0; index < waiting.length; index++) {
            Layout.Unit unit = layout.units().get(index);
            UnitRate rate = rateOf(unit.id());
            State state = rate.reader.isEmpty()
                    ? State.UNKNOWN
                    : members.get(unit.owner()).state();
            rate.isStuck = rate.isFlaggedStuck() && (rate.isStuck || state == State.STUCK);
            boolean isBehind = state == State.BEHIND || state == State.OVERLOADED;
            units.add(
                    rate.reader.isEmpty() || rate.isStuck
                            ? new OfUnit(rate.arrivals.get(), 0, 0, false)
                            : new OfUnit(
                                    rate.arrivals.get(),
                                    rate.arrivals.get(),
                                    isBehind ? (double) waiting[index] : 0,
                                    rate.isCommitted()));
        }
        return units;
    }

    /** Adds the unit's progress to the totals of the member that reads it, and returns the number of offsets that wait in the unit. */
    private long read(
            double now,
            Layout layout,
            Layout.Unit unit,
            Function<UnitId, Optional<OffsetSample>> offsets,
            List<Share> shares) {
        UnitRate rate = rateOf(unit.id());
        List<OffsetSample> samples = new ArrayList<>(unit.partitions().size());
        unit.partitions().forEach(partition -> offsets.apply(partition).ifPresent(samples::add));
        Step step =
                samples.size() == unit.partitions().size() ? rate.onSample(now, samples, intervalMillis) : Step.BREAK;
        String reader = unit.isRead() && unit.owner() != NOBODY
                ? layout.members().get(unit.owner()).id()
                : "";
        boolean hasMoved = !reader.equals(rate.reader);
        if (hasMoved) {
            Optional.ofNullable(paces.get(rate.reader)).ifPresent(MemberPace::restart);
            rate.reader = reader;
        }
        if (!reader.isEmpty()) {
            Share share = shares.get(unit.owner());
            share.step = share.step.plus(hasMoved ? Step.BREAK : step);
            share.waitingAfterCommit += step.processed() > 0 ? step.waiting() : 0;
            share.processedByKey.merge(unit.id().key(), (double) step.processed(), Double::sum);
            share.rate += rate.arrivals.get();
            share.hasStuck |= rate.isFlaggedStuck();
        }
        return step.waiting();
    }

    private static void feed(double now, MemberPace pace, Share share) {
        Step step = share.step;
        if (step.isBreak()) {
            pace.restart();
            return;
        }
        // A new leader does not know the age of the records that it finds waiting. Applications rarely hold records
        // this long or in such numbers on purpose, so the backlog counts as real.
        double leastAge = Math.max(now, (double) step.waiting() / Math.max(share.rate, pace.handled()));
        if (Double.isNaN(step.age()) && leastAge > 2 * CATCH_UP) {
            step = new Step(
                    step.processed(),
                    step.arrived(),
                    step.waiting(),
                    Double.POSITIVE_INFINITY,
                    Double.POSITIVE_INFINITY);
        }
        pace.onSample(now, step, share.waitingAfterCommit >= MIN_BACKLOG ? step.waiting() : 0, share.processedByKey);
    }

    UnitRate rateOf(UnitId unit) {
        return Objects.requireNonNull(rates.get(unit));
    }

    MemberPace paceOf(Layout layout, int member) {
        return Objects.requireNonNull(paces.get(layout.members().get(member).id()));
    }
}
