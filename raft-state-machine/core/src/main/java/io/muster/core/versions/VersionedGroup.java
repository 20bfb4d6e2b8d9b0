package io.muster.core.versions;

import io.muster.core.collection.Counts;
import io.muster.core.message.StreamsGroupRecord.MemberSet;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.topology.IndexedTopology;
import io.muster.core.topology.Topologies;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the rules for versions see of a Streams group. */
public interface VersionedGroup {
    /** A member whose profile names its version. */
    interface Member extends GroupMember {
        @Override
        MemberSet profile();

        @Override
        TaskAssignment target();
    }

    /** The group as drafted so far; without members and topology if it is no Streams group. */
    static VersionedGroup of(GroupDraft draft) {
        return of(draft.group());
    }

    static VersionedGroup of(Group group) {
        record None(Topologies topologies, Counts<Integer> topologyEpochs, List<Member> allMembers)
                implements VersionedGroup {}
        return group.typed() instanceof VersionedGroup streams
                ? streams
                : new None(Topologies.NONE, Counts.none(), List.of());
    }

    Topologies topologies();

    /** How many members have the topology of each epoch. */
    Counts<Integer> topologyEpochs();

    /** Ordered by id. Costs O(members). */
    List<? extends Member> allMembers();

    default boolean hasNoMembers() {
        return topologyEpochs().size() == 0;
    }

    /** The group's topology. */
    default Optional<Topology> topology() {
        return topologies().current();
    }

    /** Whether Muster has numbered several topologies of this group itself, so that its topology epochs are versions. */
    default boolean isVersioned() {
        return !topologies().versions().isEmpty();
    }

    /** Whether the group has a topology, and no client has raised its epoch. */
    default boolean takesVersions() {
        return isVersioned() || topology().filter(only -> only.epoch() == 0).isPresent();
    }

    default boolean runsSeveralVersions() {
        return isVersioned() && topologyEpochs().size() > 1;
    }

    /** The topologies that members run, by ascending epoch. */
    default List<Topology> runningTopologies() {
        return topologyEpochs().byKey().keys().stream()
                .flatMap(epoch -> Optional.ofNullable(topologies().byEpoch().get(epoch)).stream())
                .map(IndexedTopology::topology)
                .toList();
    }

    /** The running topologies, without those that only stopped static members have. Costs O(members). */
    default List<Topology> activeTopologies() {
        Set<Integer> active = allMembers().stream()
                .filter(member -> !member.hasLeftTemporarily())
                .map(member -> member.profile().topologyEpoch())
                .collect(Collectors.toSet());
        return runningTopologies().stream()
                .filter(topology -> active.contains(topology.epoch()))
                .toList();
    }
}
