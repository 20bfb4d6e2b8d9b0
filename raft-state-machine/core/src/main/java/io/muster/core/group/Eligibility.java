package io.muster.core.group;

import io.muster.core.pool.Sides;
import io.muster.core.state.Group;
import io.muster.core.state.GroupMember;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Says which members may be given a partition or task (ADR 23). A member must subscribe to it, and be on the {@linkplain Sides side} that
 * reads it. A drained member is the last resort, and a quarantined one gets nothing.
 *
 * <p>An instance serves one state of a group. Making it costs O(members) with pools, and otherwise only as much as the constraints name.
 */
public final class Eligibility {
    private final Group group;
    private final Sides sides;
    private final Set<String> drained;
    private final Set<String> excluded;

    /**
     * The members of one side that may be given work, by their ids. The maps must not be changed.
     *
     * @param drained they get only what no staying member can take
     */
    public record Candidates<M>(SortedMap<String, M> staying, SortedMap<String, M> drained) {
        public SortedMap<String, M> all() {
            SortedMap<String, M> all = new TreeMap<>(staying);
            all.putAll(drained);
            return all;
        }
    }

    public Eligibility(Group group) {
        this(group, Set.of());
    }

    /** @param stuck the ids of further members that get nothing */
    public Eligibility(Group group, Set<String> stuck) {
        this.group = group;
        sides = new Sides(group);
        drained = group.constraints().draining();
        excluded = new HashSet<>(group.constraints().quarantined());
        excluded.addAll(stuck);
    }

    public Sides sides() {
        return sides;
    }

    /** Whether the member is to have a share of its side's work. */
    public boolean isStaying(String memberId) {
        return !drained.contains(memberId) && !excluded.contains(memberId);
    }

    /** Whether the member may have partitions of the topic, if only as the last resort. */
    public boolean mayRead(GroupMember member, String topic) {
        return !excluded.contains(member.id()) && member.subscribesTo(group, topic);
    }

    /** Whether Muster may move work to the member of its own accord, for load or for a repair. */
    public boolean takesMoves(GroupMember member) {
        return isStaying(member.id()) && !member.hasLeftTemporarily();
    }

    /** Whether Muster may move the owner's partitions of these topics to the taker. */
    public boolean mayMove(GroupMember owner, GroupMember taker, Collection<String> topics) {
        return !taker.id().equals(owner.id())
                && takesMoves(taker)
                && sides.of(taker.id()) == sides.of(owner.id())
                && topics.stream().allMatch(topic -> mayRead(taker, topic));
    }

    /** Sorts members, given by their ids, into the candidates of each side. Copies nothing if no pool or constraint divides them. */
    public <M> List<Candidates<M>> bySide(SortedMap<String, M> members) {
        if (group.pools().isEmpty() && drained.isEmpty() && excluded.isEmpty()) {
            return List.of(new Candidates<>(members, new TreeMap<>()));
        }
        List<Candidates<M>> bySide = IntStream.rangeClosed(0, sides.rest())
                .mapToObj(_ -> new Candidates<M>(new TreeMap<>(), new TreeMap<>()))
                .toList();
        members.forEach((id, member) -> {
            if (!excluded.contains(id)) {
                Candidates<M> own = bySide.get(sides.of(id));
                (drained.contains(id) ? own.drained() : own.staying()).put(id, member);
            }
        });
        return bySide;
    }

    /**
     * The side that reads each side's share, or {@link Sides#NOBODY}. It is the side itself if it can, or else the first {@linkplain
     * Sides#substitutes substitute} that can. The staying members of all these come before any drained one.
     *
     * @param byStaying tests whether one of a side's staying candidates can read the share
     * @param byDrained the same for its drained ones
     */
    public int[] readers(IntPredicate byStaying, IntPredicate byDrained) {
        List<Integer> substitutes = sides.substitutes();
        return IntStream.rangeClosed(0, sides.rest())
                .map(home -> Stream.of(byStaying, byDrained)
                        .flatMap(canRead -> Stream.concat(Stream.of(home), substitutes.stream())
                                .filter(canRead::test))
                        .findFirst()
                        .orElse(Sides.NOBODY))
                .toArray();
    }

    /** The ids of the members whose number gives their version of a topology no claim to tasks. */
    public Set<String> minor() {
        return group.typed().members().all().stream()
                .map(GroupMember::id)
                .filter(id -> !isStaying(id) || sides.isMinor(sides.of(id)))
                .collect(Collectors.toSet());
    }
}
