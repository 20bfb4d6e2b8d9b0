package io.muster.core.load;

import io.muster.core.load.LoadAdvice.Verdict;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.UnitId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/** A group in virtual time, a second per step. Two with the same seed get the same records, whatever moves. */
final class SimulatedLoad {
    /** How long nobody reads a partition that changes hands. */
    static final int HAND_OVER_SECONDS = 5;

    private static final int SAMPLE_SECONDS = 10;
    private static final int STUCK_SECONDS = 60;

    /** Records per second. */
    final double[] rates;

    /** The work of a record of each partition; infinite if it is stuck. */
    final double[] costs;

    /** Work per second. */
    final double[] capacities;

    final List<Integer> moveTimes = new ArrayList<>();
    final Set<Verdict> verdicts = EnumSet.noneOf(Verdict.class);
    boolean balances = true;
    int commitSeconds = 5;

    /** If above 0, a member reads one partition at a time, and commits after this many records, as Java's does with a backlog. */
    int pollRecords;

    /** Producers write once in this many seconds. */
    int writeSeconds = 1;

    Layout.Fit fit = Layout.Fit.ANY;
    int[] owners;
    int now;
    int writes;
    LoadAdvice advice;

    /** The seconds that records have waited, in all. */
    double waited;

    private final Random random;
    private final List<double[]> ends = new ArrayList<>();
    private final double[] end;
    private final double[] position;
    private final long[] committed;
    private final int[] committedAt;
    private final int[] readFrom;
    private final int[] generations;
    private final int[] reading;
    private final double[] readUntil;
    private final double[] sinceCommit;
    private List<int[]> owned = List.of();
    private LoadTracker tracker = new LoadTracker(SAMPLE_SECONDS * 1_000L);
    private LoadPlan stored = LoadPlan.NONE;

    SimulatedLoad(long seed, int partitions, int members) {
        random = new Random(seed);
        rates = new double[partitions];
        costs = new double[partitions];
        capacities = new double[members];
        Arrays.fill(costs, 1);
        Arrays.fill(capacities, 50);
        setOwners(IntStream.range(0, partitions).map(each -> each % members).toArray());
        end = new double[partitions];
        position = new double[partitions];
        committed = new long[partitions];
        committedAt = new int[partitions];
        readFrom = new int[partitions];
        generations = new int[members];
        reading = new int[members];
        readUntil = new double[members];
        sinceCommit = new double[members];
    }

    /** Scales the rates so that the group as a whole is this busy. */
    SimulatedLoad busy(double share) {
        double work = IntStream.range(0, rates.length)
                .mapToDouble(each -> rates[each] * costs[each])
                .sum();
        double factor = share * Arrays.stream(capacities).sum() / work;
        Arrays.setAll(rates, each -> rates[each] * factor);
        return this;
    }

    void burst(int partition, int records) {
        end[partition] += records;
    }

    void forgetCommit(int partition) {
        committed[partition] = OffsetSample.NONE;
    }

    void changeLeader() {
        tracker = new LoadTracker(SAMPLE_SECONDS * 1_000L);
    }

    /** The member comes back under a new id, and gets what it had. */
    void restart(int member) {
        partitionsOf(member).forEach(each -> readFrom[each] = now + HAND_OVER_SECONDS);
        generations[member]++;
    }

    /** The member leaves a group with a plan, and another joins in its place. */
    void replace(int member) {
        generations[member]++;
        Arrays.setAll(owners, each -> owners[each] == member ? Layout.NOBODY : owners[each]);
        assign(WeightedPlacement.owners(layout(member), stored));
        assign(WeightedPlacement.owners(layout(Layout.NOBODY), stored));
    }

    SimulatedLoad run(int seconds) {
        for (int step = 0; step < seconds; step++) {
            for (int each = 0; now % writeSeconds == 0 && each < end.length; each++) {
                double mean = rates[each] * writeSeconds;
                end[each] += Math.max(0, mean + random.nextGaussian() * Math.min(mean, Math.sqrt(mean)));
            }
            ends.add(end.clone());
            IntStream.range(0, capacities.length).forEach(this::work);
            for (int each = 0; each < end.length; each++) {
                waited += end[each] - position[each];
            }
            // The sampler's clock drifts against the members'.
            if (now++ % SAMPLE_SECONDS == (now / 97) % 2) {
                sample();
            }
        }
        return this;
    }

    private IntStream partitionsOf(int member) {
        return Arrays.stream(owned.get(member));
    }

    private boolean isRead(int partition) {
        return now >= readFrom[partition] && Double.isFinite(costs[partition]);
    }

    private void work(int member) {
        int[] mine = owned.get(member);
        for (int each : mine) {
            if (!isRead(each)) {
                mine = Arrays.stream(mine).filter(this::isRead).toArray();
                break;
            }
        }
        double backlog = 0;
        for (int each : mine) {
            backlog += (end[each] - position[each]) * costs[each];
        }
        if (pollRecords > 0 && backlog > capacities[member]) {
            readInTurn(member, mine);
        } else {
            for (int each : mine) {
                position[each] += Math.min(1, capacities[member] / backlog) * (end[each] - position[each]);
            }
        }
        boolean isInLongPoll = pollRecords > 0 && backlog > pollRecords;
        if (isInLongPoll ? sinceCommit[member] >= pollRecords : (now + 7 * member) % commitSeconds == 0) {
            sinceCommit[member] = 0;
            Arrays.stream(mine).forEach(this::commit);
        }
    }

    private void readInTurn(int member, int[] mine) {
        double left = capacities[member];
        while (left > 1e-6) {
            int partition = mine[reading[member] % mine.length];
            double records = Math.min(
                    left / costs[partition], Math.min(readUntil[member], end[partition]) - position[partition]);
            if (records > 1e-9) {
                position[partition] += records;
                sinceCommit[member] += records;
                left -= records * costs[partition];
            } else {
                readUntil[member] = end[mine[++reading[member] % mine.length]];
            }
        }
    }

    private void commit(int partition) {
        if (committed[partition] != OffsetSample.NONE && committed[partition] != (long) position[partition]) {
            committed[partition] = (long) position[partition];
            committedAt[partition] = now;
        }
    }

    private Layout layout(int absent) {
        return new Layout(
                IntStream.range(0, capacities.length)
                        .mapToObj(each -> new Layout.Member(id(each), id(each), each != absent))
                        .toList(),
                IntStream.range(0, owners.length)
                        .mapToObj(each -> new UnitId("orders", each))
                        .map(id -> new Layout.Unit(id, List.of(id), owners[id.number()], now >= readFrom[id.number()]))
                        .toList(),
                fit,
                "");
    }

    private String id(int member) {
        return member + "-" + generations[member];
    }

    private void sample() {
        Layout layout = layout(Layout.NOBODY);
        advice = tracker.onSample(now * 1_000L, layout, id -> Optional.of(offsets(id.number())), stored.weights());
        verdicts.add(advice.verdict());
        if (balances && tracker.isDue(advice, stored.weights())) {
            tracker.onApplied(advice);
            writes++;
            if (!advice.plan().moves().isEmpty()) {
                advice.plan().moves().forEach(move -> moveTimes.add(now));
                assign(WeightedPlacement.owners(layout, advice.plan()));
            }
            stored = new LoadPlan(advice.plan().weights(), List.of());
        }
    }

    private OffsetSample offsets(int partition) {
        return new OffsetSample(
                committed[partition],
                (long) end[partition],
                now - committedAt[partition] > STUCK_SECONDS && delay(partition) > STUCK_SECONDS);
    }

    private void assign(int[] next) {
        for (int each = 0; each < next.length; each++) {
            if (next[each] != owners[each]) {
                commit(each);
                readFrom[each] = now + HAND_OVER_SECONDS;
            }
        }
        setOwners(next);
    }

    private void setOwners(int[] next) {
        owners = next;
        owned = IntStream.range(0, capacities.length)
                .mapToObj(member -> IntStream.range(0, next.length)
                        .filter(each -> next[each] == member)
                        .toArray())
                .toList();
    }

    /** The age of the partition's oldest unread record, in seconds. */
    int delay(int partition) {
        int age = 0;
        while (age < ends.size() && ends.get(ends.size() - 1 - age)[partition] > position[partition] + 1) {
            age++;
        }
        return age;
    }

    int delay() {
        return IntStream.range(0, owners.length).map(this::delay).max().orElseThrow();
    }

    /** The largest share of its capacity that a member gets. */
    double busiest() {
        return IntStream.range(0, capacities.length)
                .mapToDouble(member -> partitionsOf(member)
                                .mapToDouble(each -> rates[each] * costs[each])
                                .sum()
                        / capacities[member])
                .max()
                .orElseThrow();
    }

    int lastMove() {
        return moveTimes.isEmpty() ? 0 : moveTimes.get(moveTimes.size() - 1);
    }
}
