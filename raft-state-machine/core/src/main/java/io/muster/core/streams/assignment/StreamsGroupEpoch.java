package io.muster.core.streams.assignment;

import io.muster.core.group.EpochRecords;
import io.muster.core.group.Steering;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.StreamsGroupRecord.GroupSet;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.KnownTopics;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsParking;
import io.muster.core.streams.topology.InternalTopics;
import io.muster.core.streams.topology.TopologyReadiness;
import io.muster.core.streams.topology.TopologyUpdates;
import io.muster.core.topology.ConfiguredTopology;
import io.muster.core.topology.IndexedTopology;
import io.muster.core.topology.Topologies;
import io.muster.core.value.history.HistoryDetail;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.topic.TopicInfo;
import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Raises the group epoch, which makes a new target due. */
public final class StreamsGroupEpoch {
    public static final Steering STEERING =
            new Steering(StreamsGroupEpoch::raise, StreamsGroupEpoch::advanceBoth, StreamsParking::new);

    private static final CachedDerivation<Topology, Boolean> TOPICS_CHANGED =
            new CachedDerivation<>(StreamsGroupEpoch::topicsChanged);
    private static final CachedDerivation<Topologies, List<Topology>> WITH_CHANGED_TOPICS =
            new CachedDerivation<>((draft, all) -> all.byEpoch().values().stream()
                    .map(IndexedTopology::topology)
                    .filter(topology -> topicsChanged(draft, topology))
                    .toList());
    private static final CachedDerivation<GroupSet, String> CONFIG_CHANGES =
            new CachedDerivation<>(StreamsGroupEpoch::configChanges);

    private StreamsGroupEpoch() {}

    /** Raises the epoch by one and says why in the history. An empty group needs no target: its assignment epoch follows. */
    public static void raise(GroupDraft draft, Reason reason, String memberId, String detail) {
        raise(draft, reason, memberId, HistoryDetail.of(detail));
    }

    public static void raise(GroupDraft draft, Reason reason, String memberId, HistoryDetail detail) {
        int standbys = draft.config(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS);
        raise(draft, reason, memberId, detail, standbys, assignmentConfigs(draft));
    }

    /** The check of pending moves belongs to one assignment epoch. */
    static void advanceBoth(GroupDraft draft) {
        draft.emit(StreamsGroup.of(draft).status().withNextEpochs());
        PendingMoves.watch(draft);
    }

    /** As in Kafka, config changes are left for the next heartbeat to detect. */
    public static void raiseAfterRemoval(GroupDraft draft, Reason reason, String memberId, HistoryDetail detail) {
        GroupSet status = StreamsGroup.of(draft).status();
        raise(draft, reason, memberId, detail, status.numStandbyReplicas(), status.assignmentConfigs());
    }

    private static void raise(
            GroupDraft draft,
            Reason reason,
            String memberId,
            HistoryDetail detail,
            int standbys,
            SortedMap<String, String> configs) {
        StreamsGroup group = StreamsGroup.of(draft);

        ConfiguredTopology inForce = TopologyReadiness.of(draft).inForce();
        InternalTopics.noteDeletedChangelogs(draft);
        EpochRecords.updateBasis(draft, group.topologies().requiredTopics());
        GroupSet status = group.status();
        boolean renumbersTasks = inForce.topology().epoch() != status.topologyInForce() || group.runsSeveralVersions();
        if (renumbersTasks && !draft.group().loadPlan().isEmpty()) {
            // The weights are by subtopology id.
            draft.emit(new CommonRecord.LoadPlanSet(LoadPlan.NONE));
        }
        boolean empty = group.isEmpty();
        int epoch = status.groupEpoch() + 1;
        draft.emit(new GroupSet(
                epoch,
                empty ? epoch : status.assignmentEpoch(),
                empty ? 0 : status.assignedAtMillis(),
                inForce.validatedEpoch(),
                inForce.topology().epoch(),
                standbys,
                configs,
                empty ? "" : status.shutdownMemberId()));
        EpochRecords.note(draft, reason, memberId, detail);
    }

    /**
     * Raises the epoch if the topology, topics or configs changed. As in Kafka, topic changes count even while the group is not ready,
     * but only once all its topics are known.
     */
    public static void raiseIfDue(GroupDraft draft, ConfiguredTopology inForce) {
        GroupSet status = StreamsGroup.of(draft).status();
        int epoch = inForce.topology().epoch();
        if (epoch != status.topologyInForce() && status.topologyInForce() != -1) {
            raise(
                    draft,
                    Reason.TOPOLOGY_CHANGED,
                    "",
                    TopologyUpdates.inForceSince(StreamsGroup.of(draft), epoch, topicChanges(draft, inForce)));
            return;
        }

        if (inForce.validatedEpoch() != status.validatedTopologyEpoch()
                || TOPICS_CHANGED.of(draft, inForce.topology())) {
            raiseForTopics(draft, inForce);
            return;
        }
        StreamsGroup group = StreamsGroup.of(draft);
        List<Topology> changed = group.isVersioned() ? WITH_CHANGED_TOPICS.of(draft, group.topologies()) : List.of();
        if (!changed.isEmpty()) {
            raiseForTopics(draft, group.configured(draft, changed.get(0)));
            return;
        }
        String changes = CONFIG_CHANGES.of(draft, status);
        if (!changes.isEmpty()) {
            raise(draft, Reason.CONFIGURATION_CHANGED, "", changes);
        }
    }

    private static void raiseForTopics(GroupDraft draft, ConfiguredTopology configured) {
        String reason = configured
                .whyNotReady()
                .map(problem -> "; not ready: " + problem)
                .orElse("");
        raise(draft, Reason.TOPICS_CHANGED, "", topicChanges(draft, configured) + reason);
    }

    private static boolean topicsChanged(GroupDraft draft, Topology topology) {
        SortedSet<String> required = topology.requiredTopics();
        KnownTopics topics = KnownTopics.of(draft);
        return topics.unknownAmong(required).isEmpty()
                && !topics.existing(required).equals(basis(draft, required));
    }

    private static String topicChanges(GroupDraft draft, ConfiguredTopology configured) {
        SortedSet<String> required = configured.topology().requiredTopics();
        return HistoryMessages.difference(
                basis(draft, required), KnownTopics.of(draft).existing(required));
    }

    private static SortedMap<String, TopicInfo> basis(GroupDraft draft, SortedSet<String> required) {
        TreeMap<String, TopicInfo> basis = new TreeMap<>(draft.group().topicBasis());
        basis.keySet().retainAll(required);
        return basis;
    }

    private static String configChanges(GroupDraft draft, GroupSet status) {
        TreeSet<String> changed = new TreeSet<>();
        if (draft.config(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS) != status.numStandbyReplicas()) {
            changed.add(describeConfig(draft, GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS));
        }
        SortedMap<String, String> now = assignmentConfigs(draft);
        TreeSet<String> names = new TreeSet<>(status.assignmentConfigs().keySet());
        names.addAll(now.keySet());
        names.stream()
                .filter(name -> !Objects.equals(
                        now.get(name), status.assignmentConfigs().get(name)))
                .filter(name ->
                        name.equals(GroupConfigs.STREAMS_RACK_AWARE_TAGS) || StreamsTargetAssignments.followsLag(draft))
                .forEach(name -> changed.add(describeConfig(draft, name)));
        return String.join(", ", changed);
    }

    /** Describes a config's current value, for the history. */
    static String describeConfig(GroupDraft draft, String name) {
        String own = draft.group().configs().get(name);
        if (own != null) {
            return name + " is " + (own.isEmpty() ? "empty" : own);
        }
        String standard = GroupConfigs.defaultText(name, draft.context().config());
        return name + (standard.isEmpty() ? " is no longer set" : " is " + standard + " (the default)");
    }

    /** The configs, besides the number of standby replicas, whose change makes a new target due. */
    public static SortedMap<String, String> assignmentConfigs(GroupDraft draft) {
        return GroupConfigs.ofAssignment(draft.group(), draft.context().config());
    }
}
