package io.muster.core.load;

import static io.muster.core.load.Layout.NOBODY;

import io.muster.core.load.LoadAdvice.MemberLoad;
import io.muster.core.load.LoadAdvice.State;
import io.muster.core.load.LoadAdvice.Verdict;
import io.muster.core.load.LoadPlanner.Outcome;
import io.muster.core.load.Measures.OfMember;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Follows one group through samples of its offsets, and advises. Deterministic, and not thread-safe. */
public final class LoadTracker {
    /** Estimates of the heap, in bytes, with the last advice. */
    public static final int UNIT_BYTES = 200;

    public static final int MEMBER_BYTES = 600;

    /** The intervals before weights are first stored without a move, and between two such writes. */
    private static final double FIRST_STORE = 6;

    private static final double STORE_PERIOD = 30;

    /** With fewer offsets per unit in the time that rates are smoothed over, weights are noise. */
    private static final int MIN_OFFSETS_TO_WEIGH = 50;

    /** Capacities that differ less from the typical one are not stored. */
    private static final double CAPACITY_BAND = 0.15;

    private final long intervalMillis;
    private final GroupMeter meter = new GroupMeter();
    private @Nullable Attempts attempts;
    private LoadWeights steadyWeights = LoadWeights.NONE;
    private boolean hasTraffic;
    private double nextStoreAt = FIRST_STORE;

    private @Nullable Long startMillis;

    /** The time of the last sample, in intervals since the first. */
    private double now;

    /** @param intervalMillis the usual time between two samples; all time spans of the planner are multiples of it */
    public LoadTracker(long intervalMillis) {
        this.intervalMillis = intervalMillis;
    }

    /** @param share of its capacity that a member should use, from 0.1 to 1 */
    public void setTargetBusy(double share) {}

    /**
     * Costs O(units log units) unless a member is overloaded.
     *
     * @param nowMillis of a monotonic clock
     * @param offsets by partition; empty if they could not be read
     * @param stored the weights that the group has stored
     */
    public LoadAdvice onSample(
            long nowMillis, Layout layout, Function<UnitId, Optional<OffsetSample>> offsets, LoadWeights stored) {
        startMillis = startMillis == null ? Long.valueOf(nowMillis) : startMillis;
        now = (double) (nowMillis - startMillis) / (double) intervalMillis;
        Measures measures = meter.onSample(now, layout, offsets, stored);
        double[] steady = rates(layout, false);
        hasTraffic = Arrays.stream(steady).average().orElse(0) * UnitRate.STEADY >= MIN_OFFSETS_TO_WEIGH;
        steadyWeights = weights(layout, steady, capacities(measures, Optional.empty()));
        if (attempts != null) {
            attempts.onSample(now, measures);
            attempts = attempts.isOver(now, steadyWeights, layout) ? null : attempts;
        }
        if (measures.members().stream().noneMatch(OfMember::isOverloaded)) {
            return advice(measures, withoutOverload(measures, offsets), steadyWeights);
        }
        List<LoadAdvice> options = new ArrayList<>();
        for (double[] capacities : Capacities.guesses(measures.members())) {
            LoadAdvice option = advice(measures, capacities, steady);
            if (!option.plan().moves().isEmpty() && option.members().stream().noneMatch(LoadTracker::staysOverloaded)) {
                return option;
            }
            options.add(option);
        }
        return options.stream()
                .filter(option -> !option.plan().moves().isEmpty())
                .findFirst()
                .orElse(options.get(0));
    }

    private static boolean staysOverloaded(MemberLoad member) {
        return member.state() == State.OVERLOADED
                && member.rateAfter() >= MemberPace.FULL * member.capacity().orElseThrow();
    }

    private LoadAdvice advice(Measures measures, double[] capacities, double[] steady) {
        Outcome outcome = decide(measures, capacities);
        if (outcome.verdict() != Verdict.MOVE && outcome.verdict() != Verdict.UNDO) {
            return advice(measures, outcome, steadyWeights);
        }
        double[] rates = IntStream.range(0, steady.length)
                .mapToDouble(unit -> measures.units().get(unit).isMovable()
                        ? measures.units().get(unit).rate()
                        : steady[unit])
                .toArray();
        return advice(
                measures, outcome, weights(measures.layout(), rates, capacities(measures, Optional.of(capacities))));
    }

    /** Whether the advice's plan should go to a group that is assigned by load: it has moves, or its weights are worth storing. */
    public boolean isDue(LoadAdvice advice, LoadWeights stored) {
        return !advice.plan().moves().isEmpty()
                || (advice.verdict() == Verdict.KEEPS_UP
                        && hasTraffic
                        && now >= nextStoreAt
                        && advice.plan().weights().differsFrom(stored));
    }

    /** The group has taken the plan of this advice, or may have. */
    public void onApplied(LoadAdvice advice) {
        nextStoreAt = now + STORE_PERIOD;
        if (!advice.plan().moves().isEmpty()) {
            attempts = attempts == null ? new Attempts(steadyWeights, advice.members()) : attempts;
            attempts.onRound(now, advice);
        }
    }

    private static Outcome withoutOverload(Measures measures, Function<UnitId, Optional<OffsetSample>> offsets) {
        int[] owners = measures.owners();
        for (int unit = 0; unit < owners.length; unit++) {
            if (owners[unit] != NOBODY
                    && measures.members().get(owners[unit]).state() != State.BEHIND
                    && GroupMeter.isFlaggedStuck(measures.layout().units().get(unit), offsets)) {
                return new Outcome(Verdict.STUCK, owners, unit);
            }
        }
        List<State> states = measures.members().stream().map(OfMember::state).toList();
        if (states.contains(State.BEHIND)) {
            return new Outcome(Verdict.CATCHES_UP, owners, NOBODY);
        }
        return new Outcome(
                states.isEmpty() || states.contains(State.UNKNOWN) ? Verdict.MEASURING : Verdict.KEEPS_UP,
                owners,
                NOBODY);
    }

    private Outcome decide(Measures measures, double[] capacities) {
        Attempts earlier = attempts;
        if (earlier == null) {
            return LoadPlanner.plan(measures, capacities, Set.of());
        }
        int[] owners = measures.owners();
        if (earlier.isSettling(now)) {
            return new Outcome(Verdict.MEASURING, owners, NOBODY);
        }
        List<MemberLoad> members = members(measures, owners);
        Outcome next = earlier.hasGivenUp(members)
                ? new Outcome(Verdict.DID_NOT_HELP, owners, NOBODY)
                : LoadPlanner.plan(measures, capacities, earlier.moved());
        return next.verdict() == Verdict.MOVE
                ? next
                : earlier.undo(measures, capacities)
                        .map(undone -> new Outcome(Verdict.UNDO, undone, NOBODY))
                        .orElse(next);
    }

    private LoadAdvice advice(Measures measures, Outcome outcome, LoadWeights weights) {
        Layout layout = measures.layout();
        List<LoadMove> moves = new ArrayList<>();
        for (int index = 0; index < outcome.owners().length; index++) {
            Layout.Unit unit = layout.units().get(index);
            if (outcome.owners()[index] != unit.owner()) {
                moves.add(new LoadMove(
                        unit.id(),
                        layout.members().get(unit.owner()).id(),
                        layout.members().get(outcome.owners()[index]).id()));
            }
        }
        return new LoadAdvice(
                outcome.verdict(),
                members(measures, outcome.owners()),
                new LoadPlan(weights, moves),
                outcome.culprit() == NOBODY
                        ? Optional.empty()
                        : Optional.of(layout.units().get(outcome.culprit()).id()),
                membersNeeded(measures),
                membersNeeded(measures).isPresent());
    }

    private List<MemberLoad> members(Measures measures, int[] ownersAfter) {
        double perSecond = 1_000.0 / (double) intervalMillis;
        double[] rates = measures.rates(measures.owners());
        double[] after = measures.rates(ownersAfter);
        List<MemberLoad> members = new ArrayList<>();
        for (int index = 0; index < rates.length; index++) {
            OfMember member = measures.members().get(index);
            members.add(new MemberLoad(
                    measures.layout().members().get(index).id(),
                    member.state(),
                    rates[index] * perSecond,
                    after[index] * perSecond,
                    member.capacity() > 0 ? OptionalDouble.of(member.capacity() * perSecond) : OptionalDouble.empty(),
                    member.handled() * perSecond,
                    meter.paceOf(measures.layout(), index).backlog()));
        }
        return members;
    }

    /** Rises with the recent rates, and falls only with the steady ones. A backlog adds at most a quarter, and keeps the members that work on it. */
    private OptionalInt membersNeeded(Measures measures) {
        List<Layout.Unit> units = measures.layout().units();
        if (meter.typicalCapacity() == 0
                || units.isEmpty()
                || !units.stream().allMatch(unit -> meter.rateOf(unit.id()).hasRate())) {
            return OptionalInt.empty();
        }
        double[] recent = rates(measures.layout(), true);
        double[] steady = rates(measures.layout(), false);
        double[] rates = Arrays.stream(recent).sum() > Arrays.stream(steady).sum() ? recent : steady;
        double[] weights = IntStream.range(0, rates.length)
                .mapToDouble(unit -> rates[unit]
                        + Math.min((double) measures.units().get(unit).backlog() / Measures.CATCH_UP, rates[unit] / 4))
                .toArray();
        int behind = (int)
                measures.members().stream().filter(OfMember::isMeasuredNow).count();
        return OptionalInt.of(Math.max(behind, Capacities.membersNeeded(weights, meter.typicalCapacity())));
    }

    private double[] rates(Layout layout, boolean isRecent) {
        return layout.units().stream()
                .mapToDouble(unit -> meter.rateOf(unit.id()).rate(isRecent))
                .toArray();
    }

    private static LoadWeights weights(Layout layout, double[] rates, SortedMap<String, Integer> capacities) {
        double mean = Arrays.stream(rates).average().orElse(0);
        if (mean == 0) {
            return LoadWeights.NONE;
        }
        SortedMap<String, List<Integer>> byKey = new TreeMap<>();
        for (int unit = 0; unit < rates.length; unit++) {
            UnitId id = layout.units().get(unit).id();
            List<Integer> percents = byKey.computeIfAbsent(id.key(), unused -> new ArrayList<>());
            while (percents.size() <= id.number()) {
                percents.add(LoadWeights.AVERAGE);
            }
            percents.set(id.number(), percent(rates[unit] / mean));
        }
        return new LoadWeights(byKey, capacities);
    }

    /** @param assumed those that moves were planned with; without moves, the stored ones stay */
    private static SortedMap<String, Integer> capacities(Measures measures, Optional<double[]> assumed) {
        double typical = assumed.map(Capacities::median).orElse(1.0);
        SortedMap<String, Integer> percents = new TreeMap<>();
        for (int member = 0; member < measures.members().size(); member++) {
            double relative = assumed.isPresent()
                    ? assumed.get()[member] / typical
                    : measures.members().get(member).storedCapacity();
            if (Math.abs(relative - 1) > CAPACITY_BAND) {
                percents.put(measures.layout().members().get(member).stableId(), Math.max(1, percent(relative)));
            }
        }
        return percents;
    }

    private static int percent(double share) {
        return (int) Math.round(share * LoadWeights.AVERAGE);
    }
}
