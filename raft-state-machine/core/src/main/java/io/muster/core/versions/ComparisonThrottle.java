package io.muster.core.versions;

import io.muster.core.message.Arrival;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsLimits;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.StreamsMemory;
import io.muster.core.state.StreamsMemory.ComparisonPacing;
import io.muster.core.topology.Topologies;
import io.muster.core.value.GroupError;
import io.muster.core.value.topology.Topology;
import java.util.SortedSet;

/**
 * Keeps small joins from occupying a shard's thread with a group's large topologies (ADR 17). A comparison that costs much more than the
 * size of its join delays the group's next one. Work is counted in topics, copartition entries and partitions.
 */
final class ComparisonThrottle {
    /** The work that each entry of the joining topology pays for. */
    private static final int PAID_PER_ENTRY = 8;

    private static final int FREE_WORK = 1_000;
    private static final int WORK_PER_MILLI = 20;

    private ComparisonThrottle() {}

    /**
     * Whether a join whose topology is not in use may be compared now. If not, it has been told to retry. A join that waits for topics or
     * the claim is not stopped by its own delay.
     */
    static boolean allows(GroupDraft draft, int index, Arrival arrival, Topology sent) {
        ComparisonPacing pacing = draft.memory().streams().pacing();
        boolean causedDelay =
                pacing.memberId().equals(memberIdOf(arrival)) && pacing.arrivedAtMillis() == arrival.arrivedAtMillis();
        if (!causedDelay && draft.clock().isBefore(pacing.nextAtMillis())) {
            draft.refuse(
                    index, GroupError.COORDINATOR_LOAD_IN_PROGRESS, "Another changed topology has just been checked.");
            return false;
        }
        charge(draft, arrival, sent, work(VersionedGroup.of(draft).topologies()));
        return true;
    }

    static void charge(GroupDraft draft, Arrival join, Topology sent, long total) {
        long work = total - PAID_PER_ENTRY * size(sent);
        if (work > FREE_WORK) {
            StreamsMemory memory = draft.memory().streams();
            long from = Math.max(memory.pacing().nextAtMillis(), draft.clock().nowMillis());
            ComparisonPacing next =
                    new ComparisonPacing(from + work / WORK_PER_MILLI, memberIdOf(join), join.arrivedAtMillis());
            draft.remember(draft.memory().withStreams(memory.withPacing(next)));
        }
    }

    /** Each topology in use is compared with the joining one and with the current one. */
    private static long work(Topologies topologies) {
        long current = size(topologies.current().orElseThrow());
        return topologies.byEpoch().values().stream()
                        .mapToLong(indexed -> size(indexed.sent()) + current)
                        .sum()
                + topologies.matches().values().stream()
                        .mapToLong(SortedSet::size)
                        .sum();
    }

    private static long size(Topology topology) {
        return topology.subtopologies().size()
                + topology.topicCount()
                + StreamsLimits.copartitionEntries(topology.subtopologies());
    }

    private static String memberIdOf(Arrival join) {
        return ((StreamsHeartbeat) join.command()).memberId();
    }
}
