package io.muster.core.load;

import static io.muster.core.load.Layout.NOBODY;

import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.UnitId;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the owners of a group that is assigned by load. Units stay where they are, except for the plan's moves. Those without an owner
 * go to the least busy members, and a member without units takes its share from the busiest. Only a preference is worth any other move.
 * That evens out the totals, and {@link KeySpread} then each key. Costs O(members * units) at most.
 */
public final class WeightedPlacement {
    /** Idle units are spread too, because they may wake up. Smaller stored weights are mostly noise. */
    private static final double MIN_WEIGHT = 0.1;

    /** How far above the average a member may be filled for a unit that prefers it. */
    private static final double PREFERENCE_BAND = 1.15;

    /** How many others a misplaced unit tries in one pass. */
    private static final int MAX_PARTNERS = 200;

    /** A member starves below this share of the others' load. A new one then also takes units that prefer their owner. */
    private static final double MIN_SHARE = 0.7;

    /** Sums of equal weights differ in their last bits. */
    static final double EPSILON = 1e-9;

    private final Layout layout;
    private final Bins bins;

    /** How busy all members would be if the load could be divided freely. */
    private final double level;

    /** Members for which {@link #relay} found no replacement. */
    private final BitSet cannotRelay = new BitSet();

    /** Which units may change hands. */
    @FunctionalInterface
    private interface Rule {
        boolean allows(int unit, int from, int to);
    }

    private WeightedPlacement(Layout layout, LoadPlan plan) {
        this.layout = layout;
        double[] weights = weightsWithinKeys(layout, plan);
        double[] capacities = layout.members().stream()
                .mapToDouble(member -> plan.weights().capacityOf(member.stableId()))
                .toArray();
        bins = new Bins(weights, capacities, keptOwners(plan));
        level = IntStream.range(0, weights.length)
                        .mapToDouble(unit -> weights[unit])
                        .sum()
                / takers().mapToDouble(member -> capacities[member]).sum();
    }

    /** Offsets of two keys may differ in cost by any factor, so the average unit of each key weighs 1. */
    private static double[] weightsWithinKeys(Layout layout, LoadPlan plan) {
        ToDoubleFunction<Layout.Unit> stored =
                unit -> Math.max(MIN_WEIGHT, plan.weights().weightOf(unit.id()));
        Map<String, Double> means = layout.units().stream()
                .collect(Collectors.groupingBy(unit -> unit.id().key(), Collectors.averagingDouble(stored)));
        return layout.units().stream()
                .mapToDouble(unit -> stored.applyAsDouble(unit)
                        / means.getOrDefault(unit.id().key(), 1.0))
                .toArray();
    }

    /** The index of each unit's owner; {@link Layout#NOBODY} only if no member may take it. */
    public static int[] owners(Layout layout, LoadPlan plan) {
        return of(layout, plan).owners();
    }

    public int[] owners() {
        return bins.owners;
    }

    /** The placement for any rebalance, which its cause may call to improve. */
    public static WeightedPlacement of(Layout layout, LoadPlan plan) {
        WeightedPlacement placement = new WeightedPlacement(layout, plan);
        placement.place();
        return placement;
    }

    private IntStream takers() {
        return IntStream.range(0, layout.members().size())
                .filter(member -> layout.members().get(member).takesNew());
    }

    private boolean mayTake(int unit, int member) {
        return layout.members().get(member).takesNew() && layout.fit().allows(unit, member);
    }

    private int[] keptOwners(LoadPlan plan) {
        Map<UnitId, LoadMove> moves = new HashMap<>();
        plan.moves().forEach(move -> moves.put(move.unit(), move));
        Map<String, Integer> takers = new HashMap<>();
        takers().forEach(member -> takers.put(layout.members().get(member).id(), member));
        int[] owners = new int[layout.units().size()];
        for (int unit = 0; unit < owners.length; unit++) {
            int owner = layout.units().get(unit).owner();
            owners[unit] = owner != NOBODY && layout.fit().allows(unit, owner) ? owner : NOBODY;
            LoadMove move = moves.get(layout.units().get(unit).id());
            Integer to = move == null ? null : takers.get(move.to());
            if (move != null
                    && to != null
                    && (owner == NOBODY || layout.members().get(owner).id().equals(move.from()))
                    && layout.fit().allows(unit, to)) {
                owners[unit] = to;
            }
        }
        return owners;
    }

    private void place() {
        int[] before = bins.owners.clone();
        boolean[] hadUnits = new boolean[layout.members().size()];
        layout.units().stream().filter(unit -> unit.owner() != NOBODY).forEach(unit -> hadUnits[unit.owner()] = true);
        List<Integer> newcomers = takers().filter(
                        member -> !hadUnits[member] && bins.unitsOf(member).isEmpty())
                .boxed()
                .toList();
        IntStream.range(0, bins.owners.length)
                .filter(unit -> bins.owners[unit] == NOBODY)
                .boxed()
                .sorted(Comparator.comparingDouble(unit -> -bins.weights[unit]))
                .forEachOrdered(this::adopt);
        if (!newcomers.isEmpty()) {
            share(newcomers);
        }
        BitSet isNew = new BitSet();
        newcomers.forEach(isNew::set);
        KeySpread.improve(layout, bins, before, (unit, member) -> isNew.get(member));
    }

    /**
     * Members take units of the keys that they lack, if their owners are much busier.
     *
     * @param isNew whether the member may have been unable to take the unit before
     */
    public void shareLackedKeys(Layout.Fit isNew) {
        List<Set<String>> keys = IntStream.range(0, layout.members().size())
                .mapToObj(member -> bins.unitsOf(member).stream()
                        .map(unit -> layout.units().get(unit).id().key())
                        .collect(Collectors.toSet()))
                .toList();
        Rule isLacked = (unit, from, to) -> isNew.allows(unit, to)
                && !keys.get(to).contains(layout.units().get(unit).id().key())
                && layout.keepsPreference(unit, from, to);
        int[] before = bins.owners.clone();
        Round round = new Round(isLacked, false);
        round.fill(takers().filter(member -> bins.byBusy.descendingSet().stream()
                        .takeWhile(donor -> bins.busy(member) < MIN_SHARE * bins.busy(donor))
                        .anyMatch(donor -> round.best(donor, member, null) != NOBODY))
                .boxed()
                .toList());
        KeySpread.improve(layout, bins, before, (unit, member) -> isLacked.allows(unit, before[unit], member));
    }

    /** Brings units to members that they prefer. Two passes swap units that are both misplaced, which costs the fewest moves. */
    public void restorePreferences() {
        double limit = Math.max(bins.busy(bins.byBusy.last()), PREFERENCE_BAND * level) + EPSILON;
        int count = bins.owners.length;
        int partner = 0;
        for (int pass = 0; pass < 3; pass++) {
            for (int unit = 0; unit < count; unit++) {
                for (int tries = Math.min(count, MAX_PARTNERS); tries > 0 && isMisplaced(unit); tries--) {
                    partner = (partner + 1) % count;
                    if (pass == 2 || isMisplaced(partner)) {
                        tryOwnerOf(partner, unit, limit, pass == 2);
                    }
                }
            }
        }
    }

    private boolean isMisplaced(int unit) {
        int owner = bins.owners[unit];
        return owner != NOBODY
                && layout.fit().hasPreference(unit)
                && !layout.fit().prefers(unit, owner);
    }

    /** The partner's owner takes the unit, in exchange for the partner unless it has room for both. */
    private void tryOwnerOf(int partner, int unit, double limit, boolean mayKeepPartner) {
        int from = bins.owners[unit];
        int to = bins.owners[partner];
        if (to == NOBODY || !layout.fit().prefers(unit, to) || !mayTake(unit, to)) {
            return;
        }
        if (mayKeepPartner && bins.busyWith(to, unit) <= limit && bins.busyWithout(from, unit) >= MIN_SHARE * level) {
            bins.move(unit, to);
        } else if (bins.busyWith(to, unit) - bins.weights[partner] / bins.capacities[to] <= limit
                && bins.busyWith(from, partner) - bins.weights[unit] / bins.capacities[from] <= limit
                && mayTake(partner, from)
                && layout.keepsPreference(partner, to, from)) {
            bins.move(unit, to);
            bins.move(partner, from);
        }
    }

    /** The average says little if subscriptions differ or one unit outweighs it. So a round without it follows each round with it. */
    private void share(List<Integer> receivers) {
        boolean hasPreferences = IntStream.range(0, bins.owners.length).anyMatch(layout.fit()::hasPreference);
        if (hasPreferences) {
            new Round(this::isPreferred, true).fill(receivers);
            receivers.forEach(this::relay);
        }
        new Round(layout::keepsPreference, true).fill(receivers);
        new Round(layout::keepsPreference, false).fill(receivers);
        if (hasPreferences) {
            new Round((unit, from, to) -> true, true).fill(starving(receivers));
            new Round((unit, from, to) -> true, false).fill(starving(receivers));
        }
    }

    private boolean isPreferred(int unit, int from, int to) {
        return layout.fit().prefers(unit, to);
    }

    private List<Integer> starving(List<Integer> members) {
        return members.stream()
                .filter(member -> bins.busy(member) < MIN_SHARE * level)
                .toList();
    }

    private void adopt(int unit) {
        boolean hasPreference = layout.fit().hasPreference(unit);
        int best = NOBODY;
        int preferred = NOBODY;
        for (int member : bins.byBusy) {
            boolean seeksPreferred =
                    hasPreference && preferred == NOBODY && bins.busy(member) < PREFERENCE_BAND * level;
            if (best != NOBODY
                    && !seeksPreferred
                    && (bins.capacities[best] >= 1 || bins.busy(member) >= bins.busyWith(best, unit))) {
                break;
            }
            if (mayTake(unit, member)) {
                best = best == NOBODY || bins.busyWith(member, unit) < bins.busyWith(best, unit) ? member : best;
                if (preferred == NOBODY
                        && layout.fit().prefers(unit, member)
                        && bins.busyWith(member, unit)
                                <= Math.max(PREFERENCE_BAND * level, bins.busyWith(best, unit)) + EPSILON) {
                    preferred = member;
                }
            }
        }
        if (best != NOBODY) {
            bins.move(unit, preferred == NOBODY ? best : preferred);
        }
    }

    /**
     * Takes units that prefer the receiver from owners that they do not prefer and that have none to spare, if those get a preferred
     * unit from a busier member instead. Otherwise each rolling restart would leave more partitions in the wrong zone.
     */
    private void relay(int receiver) {
        for (int unit = 0; unit < bins.owners.length && bins.busy(receiver) < level - EPSILON; unit++) {
            int owner = bins.owners[unit];
            if (owner != NOBODY
                    && !cannotRelay.get(owner)
                    && bins.busyWith(receiver, unit) <= PREFERENCE_BAND * level
                    && layout.fit().prefers(unit, receiver)
                    && !layout.fit().prefers(unit, owner)
                    && mayTake(unit, receiver)) {
                bins.move(unit, receiver);
                if (!new Round(this::isPreferred, true).fill(List.of(owner))) {
                    bins.move(unit, owner);
                    cannotRelay.set(owner);
                }
            }
        }
    }

    /** Gives units from the busiest members to the least busy receiver, one at a time, for as long as that evens them out. */
    private final class Round {
        private final Rule rule;
        private final boolean stopsAtLevel;

        /** By receiver and donor, the last unit taken: heavier ones did not fit, and never will. {@code NOBODY} if none does. */
        private final Map<Integer, Map<Integer, Integer>> lastTaken = new HashMap<>();

        Round(Rule rule, boolean stopsAtLevel) {
            this.rule = rule;
            this.stopsAtLevel = stopsAtLevel;
        }

        /** Returns whether a unit has moved. */
        boolean fill(List<Integer> receivers) {
            NavigableSet<Integer> waiting =
                    new TreeSet<>(Comparator.comparingDouble(bins::busy).thenComparingInt(Integer::intValue));
            waiting.addAll(receivers);
            boolean hasMoved = false;
            for (Integer receiver = waiting.pollFirst(); receiver != null; receiver = waiting.pollFirst()) {
                int unit = next(receiver);
                if (unit != NOBODY) {
                    int donor = bins.owners[unit];
                    boolean donorWaits = waiting.remove(donor);
                    bins.move(unit, receiver);
                    waiting.addAll(donorWaits ? List.of(receiver, donor) : List.of(receiver));
                    hasMoved = true;
                }
            }
            return hasMoved;
        }

        private int next(int receiver) {
            if (!layout.members().get(receiver).takesNew()
                    || (stopsAtLevel && bins.busy(receiver) >= level - EPSILON)) {
                return NOBODY;
            }
            Map<Integer, Integer> ofDonors = lastTaken.computeIfAbsent(receiver, unused -> new HashMap<>());
            for (int donor : bins.byBusy.descendingSet()) {
                if (bins.busy(donor) <= (stopsAtLevel ? level : bins.busy(receiver)) + EPSILON) {
                    break;
                }
                Integer last = ofDonors.get(donor);
                if (last == null || last != NOBODY) {
                    int unit = best(donor, receiver, last);
                    ofDonors.put(donor, unit);
                    if (unit != NOBODY) {
                        return unit;
                    }
                }
            }
            lastTaken.remove(receiver);
            return NOBODY;
        }

        /** The heaviest unit that fits; failing that, the lightest if it leaves both less busy than the donor was. */
        private int best(int donor, int receiver, @Nullable Integer last) {
            NavigableSet<Integer> units = bins.unitsOf(donor);
            for (int unit : last == null ? units : units.tailSet(last, false)) {
                if (fits(unit, donor, receiver) && mayMove(unit, donor, receiver)) {
                    return unit;
                }
            }
            for (int unit : units.descendingSet()) {
                if (!helps(unit, donor, receiver)) {
                    break;
                }
                if (mayMove(unit, donor, receiver)) {
                    return unit;
                }
            }
            return NOBODY;
        }

        private boolean mayMove(int unit, int donor, int receiver) {
            return layout.fit().allows(unit, receiver) && rule.allows(unit, donor, receiver);
        }

        private boolean helps(int unit, int donor, int receiver) {
            return bins.busyWith(receiver, unit) < bins.busy(donor) - EPSILON;
        }

        /** Whether neither ends on the other side of the average. A unit above the average is best off alone. */
        private boolean fits(int unit, int donor, int receiver) {
            double left = bins.busyWithout(donor, unit);
            if (!stopsAtLevel) {
                return bins.busyWith(receiver, unit) <= left + EPSILON;
            }
            boolean isAlone = bins.unitsOf(receiver).isEmpty() && bins.capacities[receiver] >= bins.capacities[donor];
            return left >= level - EPSILON && (isAlone || bins.busyWith(receiver, unit) <= level + EPSILON);
        }
    }
}
