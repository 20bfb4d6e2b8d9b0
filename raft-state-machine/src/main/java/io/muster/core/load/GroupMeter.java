package io.muster.core.load;

import static io.muster.core.load.Layout.NOBODY;

import io.muster.core.load.LoadAdvice.State;
import io.muster.core.load.MemberPace.Overload;
import io.muster.core.load.UnitRate.Step;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Turns samples of a group's offsets into {@link Measures}. Times are in sample intervals since the first. Not thread-safe. */
final class GroupMeter {
    /** Recent rates that add up to this much more or less than the steady ones are a producer's batch, or the gap after it. */
    private static final double MAX_SWING = 0.2;

    /** A backlog counts if it has this many offsets, and is this many intervals' worth of the member's rate. */
    private static final int MIN_BACKLOG = 5;

    private static final double MIN_BACKLOG_TIME = 0.1;

    /** By how much added members must raise the throughput to count as having helped. */
    private static final double MIN_GROWTH = 1.1;

    private Map<UnitId, UnitRate> rates = Map.of();
    private Map<String, MemberPace> paces = Map.of();

    /** What a typical member was last found to handle; 0 until one has had a backlog. */
    private double typicalCapacity;

    /** How many members the group had then. */
    private int typicalOfMembers;

    private boolean trustsStored = true;

    /** One member's units in one sample. */
    private static final class Share {
        boolean isBroken;
        boolean hasCommitted;
        long waiting;
        long waitingAfterCommit;
        double recentRate;
        double steadyRate;
    }

    Measures onSample(double now, Layout layout, Function<UnitId, Optional<OffsetSample>> offsets, LoadWeights stored) {
        Map<UnitId, UnitRate> knownRates = rates;
        Map<String, MemberPace> knownPaces = paces;
        rates = new LinkedHashMap<>();
        paces = new HashMap<>();
        List<Share> shares = new ArrayList<>();
        for (Layout.Member member : layout.members()) {
            paces.put(member.id(), Objects.requireNonNullElseGet(knownPaces.get(member.id()), MemberPace::new));
            shares.add(new Share());
        }
        long[] waiting = new long[layout.units().size()];
        for (int index = 0; index < waiting.length; index++) {
            Layout.Unit unit = layout.units().get(index);
            rates.put(unit.id(), Objects.requireNonNullElseGet(knownRates.get(unit.id()), UnitRate::new));
            waiting[index] = read(now, layout, unit, offsets, shares);
        }
        for (int member = 0; member < shares.size(); member++) {
            conclude(now, paceOf(layout, member), shares.get(member));
        }
        if (paces.values().stream().noneMatch(MemberPace::isMeasuredNow)) {
            // Not during an overload, which would then be probed again every hour.
            paces.values().forEach(pace -> pace.forgetOldCapacity(now));
            trustsStored &= now < MemberPace.CAPACITY_LIFE;
        }
        updateTypicalCapacity();
        boolean isRecent = trustsRecentRates();
        List<Measures.OfMember> members = IntStream.range(0, shares.size())
                .mapToObj(member -> measure(
                        now,
                        layout,
                        member,
                        isRecent ? shares.get(member).recentRate : shares.get(member).steadyRate,
                        stored))
                .toList();
        List<Measures.OfUnit> units = new ArrayList<>();
        for (int index = 0; index < waiting.length; index++) {
            Layout.Unit unit = layout.units().get(index);
            UnitRate rate = rateOf(unit.id());
            State state = rate.reader.isEmpty()
                    ? State.UNKNOWN
                    : members.get(unit.owner()).state();
            rate.isStuck |= state == State.KEEPS_UP && isFlaggedStuck(unit, offsets);
            boolean isWorked = !rate.reader.isEmpty() && !rate.isStuck;
            units.add(new Measures.OfUnit(
                    isWorked ? rate.rate(isRecent) : 0,
                    isWorked ? rate.rate(false) : 0,
                    isWorked && (state == State.BEHIND || state == State.OVERLOADED) ? waiting[index] : 0,
                    isWorked && rate.isCommitted()));
        }
        return new Measures(layout, units, members);
    }

    private boolean trustsRecentRates() {
        double recent =
                rates.values().stream().mapToDouble(rate -> rate.rate(true)).sum();
        double steady =
                rates.values().stream().mapToDouble(rate -> rate.rate(false)).sum();
        return Math.abs(recent - steady) <= MAX_SWING * steady
                || paces.values().stream().anyMatch(pace -> pace.shows(Overload.SHARP));
    }

    /** Adds the unit's step to its reader's share, and returns what waits in it. */
    private long read(
            double now,
            Layout layout,
            Layout.Unit unit,
            Function<UnitId, Optional<OffsetSample>> offsets,
            List<Share> shares) {
        UnitRate rate = rateOf(unit.id());
        List<OffsetSample> samples = new ArrayList<>(unit.partitions().size());
        unit.partitions().forEach(partition -> offsets.apply(partition).ifPresent(samples::add));
        Step step = samples.size() == unit.partitions().size() ? rate.onSample(now, samples) : Step.BREAK;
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
            share.isBroken |= hasMoved || step.isBreak();
            share.hasCommitted |= step.processed() > 0;
            share.waiting += step.waiting();
            // A partition that stands still while the others are read to their end says nothing of the member's pace.
            share.waitingAfterCommit += step.processed() > 0 ? step.waiting() : 0;
            share.recentRate += rate.rate(true);
            share.steadyRate += rate.rate(false);
            paceOf(layout, unit.owner()).add(step);
        }
        return step.waiting();
    }

    private static void conclude(double now, MemberPace pace, Share share) {
        if (share.isBroken) {
            pace.restart();
        } else if (share.hasCommitted || share.waiting == 0) {
            boolean isBehind = share.waitingAfterCommit >= Math.max(MIN_BACKLOG, MIN_BACKLOG_TIME * share.recentRate);
            pace.onCommit(now, isBehind ? share.waiting : 0);
        }
    }

    /** Members that have never had a backlog may be much faster than those that have. */
    private void updateTypicalCapacity() {
        double measured = Capacities.median(paces.values().stream()
                .mapToDouble(pace -> pace.capacity())
                .filter(capacity -> capacity > 0)
                .toArray());
        // Added members that did not raise the throughput wait for something else, or stay behind on purpose. More
        // would not help.
        boolean isDiluted = paces.size() > typicalOfMembers
                && measured < typicalCapacity
                && measured * paces.size() < MIN_GROWTH * typicalCapacity * typicalOfMembers;
        if (isDiluted) {
            measured = 0;
        } else if (paces.values().stream().anyMatch(MemberPace::isMeasuredNow)) {
            typicalOfMembers = paces.size();
        }
        if (measured > 0 || typicalCapacity > 0) {
            typicalCapacity = paces.values().stream()
                    .filter(pace -> pace.capacity() == 0)
                    .mapToDouble(MemberPace::peak)
                    .reduce(measured > 0 ? measured : typicalCapacity, Math::max);
        }
    }

    private Measures.OfMember measure(double now, Layout layout, int member, double rate, LoadWeights stored) {
        MemberPace pace = paceOf(layout, member);
        return new Measures.OfMember(
                pace.state(now, rate),
                pace.capacity(),
                pace.isMeasuredNow(),
                pace.shows(Overload.GROWING),
                pace.handled(),
                pace.timingError(),
                trustsStored ? stored.capacityOf(layout.members().get(member).stableId()) : 1);
    }

    static boolean isFlaggedStuck(Layout.Unit unit, Function<UnitId, Optional<OffsetSample>> offsets) {
        return unit.partitions().stream()
                .anyMatch(partition ->
                        offsets.apply(partition).filter(OffsetSample::isStuck).isPresent());
    }

    UnitRate rateOf(UnitId unit) {
        return Objects.requireNonNull(rates.get(unit));
    }

    MemberPace paceOf(Layout layout, int member) {
        return Objects.requireNonNull(paces.get(layout.members().get(member).id()));
    }

    double typicalCapacity() {
        return typicalCapacity;
    }
}
