package io.muster.core.load;

import static io.muster.core.load.Layout.NOBODY;
import static io.muster.core.load.WeightedPlacement.EPSILON;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Adjusts which units a placement moves, and where to, so that each key (a topic or subtopology) is spread evenly by itself. Exchanges of units lower the sum
 * of the squares of each member's load in each key. The cost is O(units log units).
 */
final class KeySpread {
    /** The weight of a member's total load, relative to one key. The total only breaks near ties, so that a hot unit does not push other keys away. */
    private static final double TOTAL_WEIGHT = 0.1;

    private static final int MAX_ROUNDS = 4;

    /** The number of partners of each kind that one round tries, divided among the moving units. A small group therefore tries every partner. */
    private static final int SHARED_TRIES = 5_000;

    private final Layout layout;
    private final Bins bins;
    private final int[] before;
    private final Layout.Fit takes;
    private final List<Map<String, Double>> keyLoads;
    private final Map<String, Double> keyLevels = new HashMap<>();
    private final BitSet hadUnits = new BitSet();
    private double newcomerWeight;
    private long cursor;

    /** A move of a unit to another member, in which the partner goes to the unit's former owner. A unit that moves alone is its own partner. */
    private record Exchange(int unit, int to, int partner, double gain) {}

    private KeySpread(Layout layout, Bins bins, int[] before, Layout.Fit takes) {
        this.layout = layout;
        this.bins = bins;
        this.before = before;
        this.takes = takes;
        keyLoads = layout.members().stream()
                .<Map<String, Double>>map(member -> new HashMap<>())
                .toList();
        owned().forEach(unit -> count(unit, 1));
        double capacity = Arrays.stream(bins.capacities).sum();
        owned().forEach(unit -> keyLevels.merge(key(unit), bins.weights[unit] / capacity, Double::sum));
        Arrays.stream(before).filter(owner -> owner != NOBODY).forEach(hadUnits::set);
    }

    /**
     * @param before the owners before the placement
     * @param takes whether a member may take a unit that had another owner before the placement
     */
    static void improve(Layout layout, Bins bins, int[] before, Layout.Fit takes) {
        if (layout.units().stream().map(unit -> unit.id().key()).distinct().count() > 1) {
            KeySpread spread = new KeySpread(layout, bins, before, takes);
            // Two existing members can trade keys only through a new member, which is uneven in the meantime. The first
            // pass therefore gives new members less weight.
            spread.exchangeAll(0.25);
            spread.exchangeAll(1);
        }
    }

    /** @param newcomerWeight the weight, in the sum of squares, of a member that had no units before */
    private void exchangeAll(double newcomerWeight) {
        this.newcomerWeight = newcomerWeight;
        List<Integer> all = owned().boxed().toList();
        Map<Integer, List<Integer>> byOrigin = all.stream().collect(Collectors.groupingBy(unit -> before[unit]));
        boolean hasImproved = true;
        for (int round = 0; hasImproved && round < MAX_ROUNDS; round++) {
            List<Integer> moving = all.stream()
                    .filter(unit -> bins.owners[unit] != before[unit])
                    .toList();
            int tries = 1 + SHARED_TRIES / Math.max(1, moving.size());
            hasImproved = false;
            for (int unit : moving) {
                hasImproved |= exchange(unit, moving, tries)
                        || exchange(unit, byOrigin.getOrDefault(before[unit], List.of()), tries)
                        || exchange(unit, all, tries);
            }
        }
    }

    /** Makes the best exchange with one of the partners, and returns whether there was one with a gain. A prime stride scatters the tries over the list. */
    private boolean exchange(int unit, List<Integer> partners, int tries) {
        Exchange best = null;
        for (int left = Math.min(tries, partners.size()); left > 0; left--) {
            int partner = partners.get((int) (cursor++ * Integer.MAX_VALUE % partners.size()));
            if (bins.owners[partner] != bins.owners[unit]) {
                best = better(best, unit, bins.owners[partner], partner);
                best = better(best, unit, before[unit], partner);
                best = better(best, unit, bins.owners[partner], unit);
                best = better(best, partner, bins.owners[unit], partner);
            }
        }
        if (best != null) {
            move(best.partner, bins.owners[best.unit]);
            move(best.unit, best.to);
        }
        return best != null;
    }

    private @Nullable Exchange better(@Nullable Exchange best, int unit, int to, int partner) {
        int from = bins.owners[unit];
        if (to == NOBODY || to == from || !mayGo(unit, to) || !mayGo(partner, from)) {
            return best;
        }
        boolean needsWarmUp =
                !layout.keepsPreference(unit, from, to) || !layout.keepsPreference(partner, bins.owners[partner], from);
        // An extra move or a warm-up costs 1, which is half the gain of evening out two average units.
        double gain = gain(unit, to, partner) - (needsWarmUp || moves(unit, to) + moves(partner, from) > 0 ? 1 : 0);
        return gain > (best == null ? 0 : best.gain) + EPSILON && fits(unit, to) && fits(partner, from)
                ? new Exchange(unit, to, partner, gain)
                : best;
    }

    /** Returns how much the exchange lowers the sum of squares, or 0 if both total loads and unit counts get less even. Equal weights thus keep even counts. */
    private double gain(int unit, int to, int partner) {
        int from = bins.owners[unit];
        int other = bins.owners[partner];
        boolean isOneKey = key(unit).equals(key(partner));
        double keys = 0;
        double totals = 0;
        double counts = 0;
        double peakBefore = Double.NEGATIVE_INFINITY;
        double peakAfter = Double.NEGATIVE_INFINITY;
        for (int party = other == from || other == to ? 1 : 0; party < 3; party++) {
            int member = party == 0 ? other : party == 1 ? from : to;
            double capacity = bins.capacities[member];
            int ofUnit = change(member, from, to);
            int ofPartner = change(member, other, from);
            double added = ofUnit * bins.weights[unit] + ofPartner * bins.weights[partner];
            double load = surplus(member, unit);
            double squares = isOneKey
                    ? growth(member, load, added)
                    : growth(member, load, ofUnit * bins.weights[unit])
                            + growth(member, surplus(member, partner), ofPartner * bins.weights[partner]);
            keys += hadUnits.get(member) ? squares : newcomerWeight * squares;
            totals += growth(member, bins.busy(member) * capacity, added);
            counts += growth(member, bins.unitsOf(member).size(), ofUnit + ofPartner);
            peakBefore = Math.max(peakBefore, load / capacity);
            peakAfter = Math.max(peakAfter, (load + added) / capacity);
        }
        // The sum of squares alone would overfill a slow member by up to half a unit.
        boolean isEven = Math.min(totals, counts) <= EPSILON && (!isOneKey || peakAfter <= peakBefore + EPSILON);
        return isEven ? -keys - TOTAL_WEIGHT * totals : 0;
    }

    private double growth(int member, double load, double added) {
        return added * (2 * load + added) / bins.capacities[member];
    }

    private static int change(int member, int from, int to) {
        return (member == to ? 1 : 0) - (member == from ? 1 : 0);
    }

    private int moves(int unit, int to) {
        return -change(before[unit], bins.owners[unit], to);
    }

    private boolean mayGo(int unit, int to) {
        return to == bins.owners[unit] || to == before[unit] || before[unit] == NOBODY || takes.allows(unit, to);
    }

    /** Whether the member may take the unit. A task may move away from its state only if a previous owner can run it during the warm-up. */
    private boolean fits(int unit, int to) {
        int from = bins.owners[unit];
        boolean canWarmUp = !layout.fit().isPreferenceLasting() && before[unit] != NOBODY;
        return to == from
                || (layout.members().get(to).takesNew()
                        && layout.fit().allows(unit, to)
                        && (canWarmUp || layout.keepsPreference(unit, from, to)));
    }

    private IntStream owned() {
        return IntStream.range(0, before.length).filter(unit -> bins.owners[unit] != NOBODY);
    }

    private String key(int unit) {
        return layout.units().get(unit).id().key();
    }

    /** Returns the member's load in the unit's key, minus its fair share of that key. */
    private double surplus(int member, int unit) {
        Double load = keyLoads.get(member).get(key(unit));
        return (load == null ? 0 : load) - Objects.requireNonNull(keyLevels.get(key(unit))) * bins.capacities[member];
    }

    private void move(int unit, int to) {
        count(unit, -1);
        bins.move(unit, to);
        count(unit, 1);
    }

    private void count(int unit, int sign) {
        keyLoads.get(bins.owners[unit]).merge(key(unit), sign * bins.weights[unit], Double::sum);
    }
}
