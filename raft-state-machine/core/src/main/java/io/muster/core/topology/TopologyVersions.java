package io.muster.core.topology;

import io.muster.core.limit.ClientLimit;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyVersion;
import io.muster.core.value.topology.TopologyVersion.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The recent versions and proposals of a group, whether members run them or not. There are none until a second topology appears.
 *
 * @param current the number of the version in state {@link State#CURRENT}
 */
public record TopologyVersions(SortedMap<Integer, TopologyVersion> byNumber, OptionalInt current) {
    public static final TopologyVersions NONE = of(new TreeMap<>());

    private static TopologyVersions of(SortedMap<Integer, TopologyVersion> byNumber) {
        return new TopologyVersions(
                Collections.unmodifiableSortedMap(byNumber),
                byNumber.values().stream()
                        .filter(version -> version.state() == State.CURRENT)
                        .mapToInt(TopologyVersion::number)
                        .findFirst());
    }

    public boolean isEmpty() {
        return byNumber.isEmpty();
    }

    public Optional<TopologyVersion> find(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    /** The old version that the current one replaced. A canary that failed earlier is old too, but it is nobody's predecessor. */
    public Optional<TopologyVersion> previous() {
        return latest(State.CURRENT)
                .findFirst()
                .flatMap(version -> find(version.replaced()))
                .filter(version -> version.state() == State.OLD);
    }

    /** The number of the version that a topology belongs to, or else the next free number. */
    public int numberOf(Topology topology) {
        List<Topology.Subtopology> canonical = CanonicalTopology.of(topology).subtopologies();
        return byNumber.values().stream()
                .filter(version -> version.topology().subtopologies().equals(canonical))
                .findFirst()
                .map(TopologyVersion::number)
                .orElseGet(() -> byNumber.lastKey() + 1);
    }

    /** The versions in a state, starting with the one that got there last. */
    public Stream<TopologyVersion> latest(State state) {
        return byNumber.values().stream()
                .filter(version -> version.state() == state)
                .sorted(Comparator.comparingLong(TopologyVersion::sequence).reversed());
    }

    public long nextSequence() {
        return byNumber.values().stream()
                        .mapToLong(TopologyVersion::sequence)
                        .max()
                        .orElse(0)
                + 1;
    }

    /** Whether an operator has approved the change from the current version to this one. */
    public boolean isApproved(TopologyVersion version) {
        return current.equals(OptionalInt.of(version.approvedFrom()));
    }

    /**
     * The numbers to forget so that the limits hold. Proposals have limits of their own, so they never displace a version. The highest
     * number stays, so that none is given twice.
     */
    public List<Integer> excess(IntPredicate isInUse) {
        IntPredicate stays = isInUse.or(number -> number == byNumber.lastKey());
        List<Integer> excess = excess(true, ClientLimit.TOPOLOGY_PROPOSALS, stays);
        excess.addAll(excess(false, ClientLimit.TOPOLOGY_VERSIONS, stays));
        return excess;
    }

    private List<Integer> excess(boolean proposals, ClientLimit limit, IntPredicate stays) {
        List<TopologyVersion> oldestFirst = byNumber.values().stream()
                .filter(version -> (version.state() == State.PROPOSED) == proposals)
                .sorted(Comparator.comparing(this::isApproved).thenComparingLong(TopologyVersion::sequence))
                .toList();
        long topics = oldestFirst.stream()
                .mapToLong(version -> version.topology().topicCount())
                .sum();
        List<Integer> excess = new ArrayList<>();
        for (TopologyVersion version : oldestFirst) {
            boolean fits = oldestFirst.size() - excess.size() <= limit.max()
                    && topics <= ClientLimit.REMEMBERED_TOPOLOGY_TOPICS.max();
            if (!fits && !stays.test(version.number())) {
                excess.add(version.number());
                topics -= version.topology().topicCount();
            }
        }
        return excess;
    }

    public TopologyVersions with(TopologyVersion version) {
        TreeMap<Integer, TopologyVersion> next = new TreeMap<>(byNumber);
        next.put(version.number(), version);
        return of(next);
    }

    public TopologyVersions without(int number) {
        TreeMap<Integer, TopologyVersion> next = new TreeMap<>(byNumber);
        next.remove(number);
        return of(next);
    }
}
