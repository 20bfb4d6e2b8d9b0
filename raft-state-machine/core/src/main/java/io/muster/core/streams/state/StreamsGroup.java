package io.muster.core.streams.state;

import io.muster.core.collection.Counts;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.message.StreamsGroupRecord.GroupSet;
import io.muster.core.message.StreamsGroupRecord.TopologyDescriptionSet;
import io.muster.core.message.StreamsGroupRecord.TopologySet;
import io.muster.core.message.StreamsGroupRecord.TopologyVersionSet;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.state.TypedGroup;
import io.muster.core.topology.ConfiguredTopology;
import io.muster.core.topology.IndexedTopology;
import io.muster.core.topology.Topologies;
import io.muster.core.topology.TopologyConfiguration;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.core.value.topology.Topology;
import io.muster.core.versions.VersionedGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A Streams group.
 *
 * @param status epochs and other group-wide state
 * @param topologies none until the first join's records are folded in
 * @param formerProcesses what processes held when they left
 */
public record StreamsGroup(
        GroupSet status, Topologies topologies, StreamsMembers members, FormerProcesses formerProcesses)
        implements TypedGroup, VersionedGroup {
    /** The state before the first record. */
    public static final StreamsGroup NEW = new StreamsGroup(
            new GroupSet(0, 0, 0, -1, -1, 0, new TreeMap<>(), ""),
            Topologies.NONE,
            StreamsMembers.NONE,
            FormerProcesses.NONE);

    /** The group as drafted so far; new if there is none. */
    public static StreamsGroup of(GroupDraft draft) {
        return of(draft.group());
    }

    public static StreamsGroup of(Group group) {
        return group.typed() instanceof StreamsGroup streams ? streams : NEW;
    }

    @Override
    public Optional<GroupType> type() {
        return Optional.of(GroupType.STREAMS);
    }

    @Override
    public GroupState state() {
        if (isEmpty()) {
            return GroupState.EMPTY;
        }
        if (!isReady()) {
            return GroupState.NOT_READY;
        }
        if (groupEpoch() > assignmentEpoch()) {
            return GroupState.ASSIGNING;
        }
        return members.index().isReconciledTo(assignmentEpoch()) ? GroupState.STABLE : GroupState.RECONCILING;
    }

    @Override
    public int groupEpoch() {
        return status.groupEpoch();
    }

    @Override
    public int assignmentEpoch() {
        return status.assignmentEpoch();
    }

    @Override
    public long assignedAtMillis() {
        return status.assignedAtMillis();
    }

    @Override
    public boolean reportsTaskOffsets(String memberId) {
        return members.offsets().containsKey(memberId);
    }

    @Override
    public SortedSet<String> topicsOfInterest() {
        return topologies.requiredTopics();
    }

    /** Leaves out the changelogs. */
    @Override
    public SortedSet<String> consumedTopics() {
        SortedSet<String> sources = new TreeSet<>();
        topologies
                .byEpoch()
                .values()
                .forEach(indexed -> indexed.topology()
                        .subtopologies()
                        .forEach(subtopology -> sources.addAll(subtopology.allSources())));
        return sources;
    }

    @Override
    public boolean consumes(String topic) {
        return !isEmpty()
                && topologies.byEpoch().values().stream()
                        .anyMatch(topology -> !topology.readers(topic).isEmpty());
    }

    @Override
    public List<GroupRecord> sharedRecords() {
        List<GroupRecord> records = new ArrayList<>(List.of(status));
        topologies.byEpoch().values().forEach(indexed -> records.add(new TopologySet(indexed.sent())));
        if (!topologies.matches().isEmpty()) {
            records.add(new StreamsGroupRecord.SourcePatternsSet(topologies.matches()));
        }
        topologies.descriptions().forEach((epoch, text) -> records.add(new TopologyDescriptionSet(epoch, text)));
        topologies.versions().byNumber().values().forEach(version -> records.add(new TopologyVersionSet(version)));
        return records;
    }

    @Override
    public long formerMemberBytes() {
        return formerProcesses.heapBytes();
    }

    @Override
    public Counts<Integer> topologyEpochs() {
        return members.topologyEpochs();
    }

    @Override
    public List<StreamsMember> allMembers() {
        return members.all();
    }

    /** The topology that a member has; the group's if its own is not known. */
    public Topology topologyOf(StreamsMember member) {
        return indexedTopologyOf(member.profile()).topology();
    }

    public IndexedTopology indexedTopologyOf(StreamsGroupRecord.MemberSet member) {
        SortedMap<Integer, IndexedTopology> all = topologies.byEpoch();
        IndexedTopology own = all.get(member.topologyEpoch());
        return own == null
                ? Objects.requireNonNull(all.get(topology().orElseThrow().epoch()))
                : own;
    }

    /** The older topology that stays in force until the current one is ready, provided that a member still uses it. */
    public Optional<Topology> olderInForce() {
        int epoch = status.topologyInForce();
        boolean isOlder = topology().filter(current -> epoch != current.epoch()).isPresent();
        return isOlder && members.topologyEpochs().contains(epoch) ? topologies.find(epoch) : Optional.empty();
    }

    /** Whether the topics fitted the group's topology when the group epoch was last raised. */
    public boolean isReady() {
        return topology()
                .filter(some -> some.epoch() == status.validatedTopologyEpoch())
                .isPresent();
    }

    /** One of the group's topologies, configured for the topics that the decision knows. */
    public ConfiguredTopology configured(GroupDraft draft, Topology topology) {
        return TopologyConfiguration.of(draft, topologies, topology, status.validatedTopologyEpoch());
    }

    /** One of the group's topologies, configured outside of a decision. */
    public ConfiguredTopology configured(KnownTopics topics, Topology topology) {
        return TopologyConfiguration.of(topologies.indexOf(topology), topics, status.validatedTopologyEpoch());
    }

    StreamsGroup withStatus(GroupSet next) {
        return new StreamsGroup(next, topologies, members, formerProcesses);
    }

    StreamsGroup withTopologies(Topologies next) {
        return new StreamsGroup(status, next, members, formerProcesses);
    }

    StreamsGroup withMembers(StreamsMembers next) {
        return new StreamsGroup(status, topologies, next, formerProcesses);
    }

    StreamsGroup withFormerProcesses(FormerProcesses next) {
        return new StreamsGroup(status, topologies, members, next);
    }
}
