package io.muster.admin.load;

import java.util.ArrayDeque;
import java.util.Deque;

/** How one member of a {@link SimulatedLoad} reads and commits. */
final class SimulatedMember {
    /** What one fetch returns of a partition: a megabyte of small records. */
    private static final int FETCH_RECORDS = 5_000;

    /** The kinds of application. */
    enum Kind {
        /** Reads its partitions side by side, as Streams does by their timestamps. */
        EVEN,
        /** Fetches ahead into one queue, so it reads an old backlog partition by partition. */
        LIBRDKAFKA,
        /** Fetches once its buffer is empty, and commits only between polls. */
        JAVA,
        /** Has one thread for each partition, which takes the place of the member's capacity. */
        WORKERS,
        /** Holds each record until it has a certain age. */
        RETRY,
        /** Buffers each partition for a certain time, and commits only what it has written out. */
        SINK,
        /** Takes all that waits, and needs 5 to 27 seconds for it, however much that is. */
        BATCHES
    }

    private record Fetched(int partition, double until) {}

    final int slot;
    final String instanceId;
    String id;
    int[] owned = {};
    private final SimulatedLoad group;
    private final Deque<Fetched> buffer = new ArrayDeque<>();
    private double leftOfPoll;
    private int commitAt;

    SimulatedMember(SimulatedLoad group, int slot, String id) {
        this.group = group;
        this.slot = slot;
        this.id = id;
        instanceId = id;
        commitAt = -1;
    }

    double capacity() {
        return group.capacities[slot % group.capacities.length];
    }

    /** The work that it could do in this second. */
    double demand() {
        double work = 0;
        for (int each : owned) {
            work += waiting(each) > 0 ? waiting(each) * group.costs[each] : 0;
        }
        return work;
    }

    private double waiting(int partition) {
        SimulatedPartition log = group.logs[partition];
        long due = log.endAt(group.now - (group.kind == Kind.RETRY ? group.holdSeconds : 0));
        return isRead(partition) ? Math.max(0, due - log.position) : 0;
    }

    private boolean isRead(int partition) {
        return group.now >= group.logs[partition].readFrom && Double.isFinite(group.costs[partition]);
    }

    void onRevoked(int partition) {
        buffer.removeIf(fetched -> fetched.partition() == partition);
    }

    void work(double budget) {
        commitAt = commitAt < 0 ? group.now + 7 * slot % group.commitSeconds : commitAt;
        switch (group.kind) {
            case LIBRDKAFKA, JAVA -> readInTurn(budget);
            case BATCHES -> {
                if (group.now >= commitAt) {
                    for (Fetched fetched = buffer.poll(); fetched != null; fetched = buffer.poll()) {
                        group.process(fetched.partition(), fetched.until() - group.logs[fetched.partition()].position);
                    }
                    commitIfDue();
                    commitAt = group.now + (fetch() ? group.random.nextInt(5, 28) : 1);
                }
            }
            case WORKERS -> {
                for (int each : owned) {
                    group.process(each, Math.min(waiting(each), budget / group.costs[each]));
                }
            }
            case EVEN, RETRY, SINK -> {
                double share = Math.min(1, budget / Math.max(1e-9, demand()));
                for (int each : owned) {
                    group.process(each, share * waiting(each));
                }
            }
        }
        if (group.kind != Kind.JAVA || buffer.isEmpty()) {
            commitIfDue();
        }
    }

    private void readInTurn(double budget) {
        boolean polls = group.kind == Kind.JAVA;
        if (!polls) {
            fetch();
        }
        for (double left = budget; left > 1e-9; ) {
            if (buffer.isEmpty() || leftOfPoll <= 0) {
                leftOfPoll = group.pollRecords;
                if (polls) {
                    commitIfDue();
                }
                if (buffer.isEmpty() && !fetch()) {
                    return;
                }
            }
            int partition = buffer.element().partition();
            double rest = buffer.element().until() - group.logs[partition].position;
            double records = Math.min(Math.min(rest, leftOfPoll), left / group.costs[partition]);
            group.process(partition, records);
            leftOfPoll -= records;
            left -= records * group.costs[partition];
            if (records >= rest) {
                buffer.remove();
            }
        }
    }

    private boolean fetch() {
        for (int each : owned) {
            SimulatedPartition log = group.logs[each];
            if (isRead(each) && log.fetched < log.end) {
                log.fetched = Math.min((double) log.end, log.fetched + FETCH_RECORDS);
                buffer.add(new Fetched(each, log.fetched));
            }
        }
        return !buffer.isEmpty();
    }

    private void commitIfDue() {
        boolean isDue = group.now >= commitAt;
        for (int each : owned) {
            SimulatedPartition log = group.logs[each];
            if (group.kind != Kind.SINK || group.now - log.flushedAt >= group.holdSeconds + 7 * each % 20) {
                log.flushed = (long) (log.position + 1e-6);
                log.flushedAt = group.now;
            }
            if (isDue) {
                log.commit((double) log.flushed);
            }
        }
        commitAt = isDue ? group.now + group.commitSeconds : commitAt;
    }
}
