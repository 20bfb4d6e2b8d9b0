package io.muster.core.streams;

import io.muster.core.collection.Partitions;
import io.muster.core.group.EpochRecords;
import io.muster.core.group.Freezes;
import io.muster.core.group.GroupValidation;
import io.muster.core.group.MemberRemoval;
import io.muster.core.group.NewcomerDelay;
import io.muster.core.group.PoolRules;
import io.muster.core.message.Arrival;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.core.message.StreamsGroupRecord.CurrentSet;
import io.muster.core.message.StreamsGroupRecord.GroupSet;
import io.muster.core.message.StreamsGroupRecord.MemberSet;
import io.muster.core.message.StreamsGroupRecord.TargetSet;
import io.muster.core.message.StreamsGroupRecord.TaskOffsetsSet;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.KnownTopics;
import io.muster.core.state.StreamsMemory;
import io.muster.core.streams.assignment.PendingMoves;
import io.muster.core.streams.assignment.StreamsGroupEpoch;
import io.muster.core.streams.assignment.TaskOffsets;
import io.muster.core.streams.state.FormerProcesses;
import io.muster.core.streams.state.InheritedTasks;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.streams.state.StreamsParking;
import io.muster.core.streams.state.TaskEpochs;
import io.muster.core.streams.topology.TopologyEpochs;
import io.muster.core.topology.TopologyConfiguration;
import io.muster.core.topology.TopologyValidation;
import io.muster.core.value.TimerKey;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.steering.Constraints;
import io.muster.core.value.topology.Topology;
import io.muster.core.versions.TopologyRules;
import io.muster.core.versions.VersionRules;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;

/** Applies the joins, updates and leaves in heartbeats. Assignments are answered in a later step. */
record StreamsMembership(ClaimRules claims) {
    private static final CachedDerivation<SortedSet<String>, Boolean> ALL_KNOWN =
            new CachedDerivation<>((draft, names) -> names.stream().noneMatch(KnownTopics.of(draft)::isUnknown));

    void accept(GroupDraft draft, int index, Arrival arrival, StreamsHeartbeat heartbeat) {
        if (StreamsGroupValidation.isValidKeepAlive(StreamsGroup.of(draft), heartbeat)) {
            return;
        }
        if (WaitingInstances.isSender(draft, heartbeat)) {
            new WaitingInstances(claims).accept(draft, index, heartbeat);
            return;
        }
        Optional<Refused> malformed = StreamsHeartbeatValidation.refusal(
                        heartbeat, StreamsGroup.of(draft).topologies())
                .or(() ->
                        Optional.ofNullable(heartbeat.topology()).flatMap(sent -> SourcePatterns.refusal(draft, sent)));
        if (malformed.isPresent()) {
            draft.reply(index, malformed.get());
        } else if (VersionRules.appliesTo(draft, heartbeat)) {
            VersionRules.numbered(draft, index, arrival, heartbeat)
                    .ifPresent(numbered ->
                            accept(draft, index, arrival.withCommand(numbered), numbered, VersionRules.RULES));
        } else {
            accept(draft, index, arrival, heartbeat, TopologyEpochs.RULES);
        }
    }

    private void accept(GroupDraft draft, int index, Arrival arrival, StreamsHeartbeat heartbeat, TopologyRules rules) {
        Optional<Refused> refusal = StreamsGroupValidation.refusal(draft, heartbeat, rules)
                .or(() -> Optional.ofNullable(heartbeat.topology())
                        .flatMap(sent -> GroupValidation.watchRefusal(draft, sent::requiredTopics)));
        if (refusal.isPresent()) {
            draft.reply(index, refusal.get());
        } else if (heartbeat.leaves()) {
            leave(draft, index, heartbeat);
        } else if (ApplicationShutdown.stopsOnlySender(draft, heartbeat)) {
            ApplicationShutdown.stopSender(draft, index, heartbeat);
        } else if (!heartbeat.joins()) {
            applyChanges(draft, heartbeat);
        } else if (validateStructure(draft, index, arrival, heartbeat)
                && rules.accepts(draft, index, arrival, heartbeat)
                && mayJoin(draft, index, arrival, heartbeat)) {
            join(draft, index, arrival, heartbeat, rules);
        }
    }

    /** Refuses a topology that can never be configured. As in Kafka, missing or mismatched topics are reported first. */
    private static boolean validateStructure(GroupDraft draft, int index, Arrival arrival, StreamsHeartbeat heartbeat) {
        Topology sent = Objects.requireNonNull(heartbeat.topology());
        Optional<String> flaw =
                StreamsGroup.of(draft).topologies().indexOf(sent).structuralError();
        if (flaw.isEmpty()) {
            return true;
        }
        KnownTopics topics = KnownTopics.of(draft);
        SortedSet<String> required = TopologyConfiguration.externalSources(sent);
        boolean known = topics.unknownAmong(required).isEmpty();
        if (!known && arrival.mayWait()) {
            draft.awaitTopics(index, required);
            return false;
        }
        Optional<String> found = TopologyConfiguration.configure(sent, topics).structuralError();
        (known ? found : flaw).ifPresent(text -> draft.reply(index, TopologyValidation.invalidTopology(text)));
        return !draft.isAnswered(index);
    }

    /** Requests the claim and the topic metadata together, and waits for both. */
    private boolean mayJoin(GroupDraft draft, int index, Arrival arrival, StreamsHeartbeat heartbeat) {
        if (claims.isOccupiedByClassicStreams(draft)) {
            new WaitingInstances(claims).join(draft, index, arrival, heartbeat);
            return false;
        }
        Topology sent = Objects.requireNonNull(heartbeat.topology());
        SortedSet<String> required = StreamsGroup.of(draft).topologies().requiredTopicsWith(sent);
        // The stored topics of an empty group may be days old: the application may have been reset since.
        boolean known = StreamsGroup.of(draft).isEmpty()
                ? required.stream().allMatch(draft.context().topics()::knows)
                : ALL_KNOWN.of(draft, required);
        boolean allowed = claims.allowsJoin(draft, index, arrival);
        if (draft.isAnswered(index)) {
            return false;
        }
        if (arrival.mayWait() && !(allowed && known)) {
            // Ask for the known topics too, or they could be dropped from the catalogue while the claim is pending.
            draft.awaitTopics(index, required);
            return false;
        }
        if (allowed && arrival.mayWait() && isFirstOfLeadership(draft, heartbeat)) {
            draft.await(index);
            return false;
        }
        return allowed;
    }

    /**
     * Whether a new member joins before this leader can hand over any task. If so, this requests a fence and the join waits for it,
     * which saves the member one heartbeat interval.
     */
    private boolean isFirstOfLeadership(GroupDraft draft, StreamsHeartbeat heartbeat) {
        StreamsGroup group = StreamsGroup.of(draft);
        return group.topology().isPresent()
                && group.members().find(heartbeat.memberId()).isEmpty()
                && !claims.handOversKnown(draft)
                && !new StreamsHandOvers(claims).mayStart(draft, heartbeat.memberId());
    }

    private void join(GroupDraft draft, int index, Arrival arrival, StreamsHeartbeat heartbeat, TopologyRules rules) {
        Optional<StreamsMember> predecessor = StreamsGroup.of(draft).members().findStatic(heartbeat.instanceId());
        if (predecessor.isPresent() && !predecessor.get().id().equals(heartbeat.memberId())) {
            replace(draft, index, arrival, predecessor.get(), rules);
        } else {
            addOrRejoin(draft, heartbeat, rules);
        }
    }

    /** Adds a new member, or lets a known one rejoin. */
    private static void addOrRejoin(GroupDraft draft, StreamsHeartbeat heartbeat, TopologyRules rules) {
        boolean wasEmpty = StreamsGroup.of(draft).isEmpty();
        createGroupIfAbsent(draft);
        boolean updates = rules.take(draft, heartbeat);
        Optional<StreamsMember> known = StreamsGroup.of(draft).members().find(heartbeat.memberId());
        MemberSet profile = known.map(member -> StreamsMemberProfiles.updated(member.profile(), heartbeat))
                .orElseGet(() -> StreamsMemberProfiles.joined(heartbeat));
        known.ifPresent(member -> rejoin(draft, heartbeat, member));
        if (known.isEmpty()) {
            draft.emit(profile);
            PoolRules.onJoin(draft.group(), profile);
            Freezes.onJoin(draft, heartbeat.memberId());
            FormerProcesses.onJoin(draft, profile.processId());
            ApplicationShutdown.onJoin(draft, heartbeat);
            boolean createsGroup = !draft.before().exists() && wasEmpty;
            StreamsGroupEpoch.raise(
                    draft, Reason.JOINED, heartbeat.memberId(), HistoryMessages.ofFirst(createsGroup, wasEmpty));
            NewcomerDelay.onJoin(draft, heartbeat.memberId());
            ReplacedThreads.onJoin(draft, heartbeat.memberId());
        } else {
            change(draft, heartbeat, known.get().profile(), profile);
            StreamsParking.inherit(draft, heartbeat, known.get(), draft.group().constraints());
            ApplicationShutdown.onHeartbeat(draft, heartbeat);
        }
        if (updates) {
            rules.note(draft, heartbeat.memberId());
        }
        TaskOffsets.applyReport(draft, heartbeat);
        if (wasEmpty) {
            InitialDelay.start(draft);
        }
    }

    /** Resumes a member at its epoch, or at 0 after a temporary leave. A joining member has nothing left to revoke. */
    private static void rejoin(GroupDraft draft, StreamsHeartbeat heartbeat, StreamsMember member) {
        CurrentSet before = member.current();
        boolean wasAway = member.hasLeftTemporarily();
        CurrentSet resumed = new CurrentSet(
                member.id(),
                wasAway ? 0 : before.memberEpoch(),
                wasAway ? 0 : before.previousMemberEpoch(),
                inherited(draft, heartbeat, member),
                TaskAssignment.EMPTY);
        CurrentSet after = TaskEpochs.afterJoin(heartbeat, member, resumed);
        if (!after.equals(before)) {
            draft.emit(after);
            draft.cancel(new TimerKey(TimerKey.Kind.REBALANCE, member.id()));
        }
        if (wasAway) {
            EpochRecords.noteReturn(draft, member.id());
        }
        if (wasAway && !member.offsets().equals(TaskOffsetsSet.none(member.id()))) {
            // The member may now run in another process, which will report its own offsets.
            draft.emit(TaskOffsetsSet.none(member.id()));
        }
        TaskAssignment target = InheritedTasks.kept(draft, heartbeat, member, member.target());
        if (!target.equals(member.target())) {
            draft.emit(new TargetSet(member.id(), target));
        }
    }

    private static void createGroupIfAbsent(GroupDraft draft) {
        if (!draft.group().exists()) {
            int standbys = draft.config(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS);
            draft.emit(new GroupSet(1, 1, 0, -1, -1, standbys, StreamsGroupEpoch.assignmentConfigs(draft), ""));
            draft.remember(draft.memory().withStreams(StreamsMemory.EMPTY));
        }
    }

    /** Replaces a static member that rejoins under a new member id. It inherits what is safe to hand over. */
    private void replace(GroupDraft draft, int index, Arrival arrival, StreamsMember predecessor, TopologyRules rules) {
        StreamsHeartbeat heartbeat = (StreamsHeartbeat) arrival.command();
        TaskAssignment inherited = inherited(draft, heartbeat, predecessor);
        Partitions<String> safe = safeToTake(draft, heartbeat, inherited);
        if (!safe.equals(inherited.active()) && arrival.mayWait()) {
            draft.await(index);
            return;
        }
        boolean updates = rules.take(draft, heartbeat);
        if (topologyOf(draft, heartbeat).epoch() != predecessor.profile().topologyEpoch()) {
            // The tasks of two topologies can be compared only once the group has both.
            inherited = inherited(draft, heartbeat, predecessor);
            safe = safeToTake(draft, heartbeat, inherited);
            FormerProcesses.onTopologyChange(draft, predecessor);
        }
        MemberSet before = predecessor.profile();
        MemberSet renamed = before.withDetails(before.details().withMemberId(heartbeat.memberId()));
        Constraints constraints = draft.group().constraints();
        ApplicationShutdown.onRemoval(draft, predecessor);
        MemberRemoval.forget(draft, predecessor);
        draft.emit(renamed);
        draft.emit(new TargetSet(
                heartbeat.memberId(), InheritedTasks.kept(draft, heartbeat, predecessor, predecessor.target())));
        CurrentSet current = new CurrentSet(
                heartbeat.memberId(),
                0,
                0,
                new TaskAssignment(safe, inherited.standby(), inherited.warmup()),
                TaskAssignment.EMPTY);
        draft.emit(TaskEpochs.afterJoin(heartbeat, predecessor, current));
        change(draft, heartbeat, renamed, StreamsMemberProfiles.updated(renamed, heartbeat));
        StreamsParking.inherit(draft, heartbeat, predecessor, constraints);
        PendingMoves.onReplaced(draft, predecessor.id(), heartbeat.memberId());
        StreamsGroupEpoch.STEERING.onReplaced(draft, constraints, predecessor.id(), heartbeat.memberId());
        if (updates) {
            rules.note(draft, heartbeat.memberId());
        }
        ApplicationShutdown.onJoin(draft, heartbeat);
        TaskOffsets.applyReport(draft, heartbeat);
    }

    private Partitions<String> safeToTake(GroupDraft draft, StreamsHeartbeat join, TaskAssignment tasks) {
        return tasks.active().filter(new StreamsHandOvers(claims).to(draft, join.memberId(), topologyOf(draft, join)));
    }

    private static Topology topologyOf(GroupDraft draft, StreamsHeartbeat join) {
        return StreamsGroup.of(draft)
                .topologies()
                .indexOf(Objects.requireNonNull(join.topology()))
                .topology();
    }

    /** The predecessor's tasks, except those that conflict with other members' tasks. */
    private static TaskAssignment inherited(GroupDraft draft, StreamsHeartbeat heartbeat, StreamsMember predecessor) {
        String process =
                StreamsMemberProfiles.updated(predecessor.profile(), heartbeat).processId();
        OtherMembersTasks others = new OtherMembersTasks(StreamsGroup.of(draft), predecessor.id());
        TaskAssignment assigned = InheritedTasks.kept(
                draft, heartbeat, predecessor, predecessor.current().assigned());
        Topology sent = topologyOf(draft, heartbeat);
        return new TaskAssignment(
                assigned.active().filter(others.blocksActive(process, sent).negate()),
                assigned.standby().filter(others.blocksStandby(process, sent).negate()),
                assigned.warmup().filter(others.blocksStandby(process, sent).negate()));
    }

    private static void applyChanges(GroupDraft draft, StreamsHeartbeat heartbeat) {
        MemberSet before =
                StreamsGroup.of(draft).members().get(heartbeat.memberId()).profile();
        change(draft, heartbeat, before, StreamsMemberProfiles.updated(before, heartbeat));
        ApplicationShutdown.onHeartbeat(draft, heartbeat);
        TaskOffsets.applyReport(draft, heartbeat);
    }

    private static void change(GroupDraft draft, StreamsHeartbeat heartbeat, MemberSet before, MemberSet after) {
        if (after.equals(before)) {
            return;
        }
        draft.emit(after);
        boolean movesTasks = heartbeat.instanceId() == null || StreamsMemberProfiles.differsForTasks(before, after);
        if (PoolRules.changesSides(draft.group(), before, after)) {
            new StreamsParking(draft.group())
                    .setTarget(draft, draft.findMember(after.memberId()).orElseThrow(), TaskAssignment.EMPTY);
            StreamsGroupEpoch.raise(draft, Reason.POOL_CHANGED, after.memberId(), "a member has changed its pool");
        } else if (movesTasks) {
            StreamsGroupEpoch.raise(
                    draft, Reason.MEMBER_CHANGED, after.memberId(), StreamsMemberProfiles.difference(before, after));
        }
    }

    /** Kafka also follows the shutdown request of a sender that is not a member, but that may be a refused instance as it closes. */
    private static void leave(GroupDraft draft, int index, StreamsHeartbeat heartbeat) {
        if (!ApplicationShutdown.stopsOnlySender(draft, heartbeat)) {
            ApplicationShutdown.onHeartbeat(draft, heartbeat);
        }
        StreamsMember before = StreamsGroup.of(draft).members().get(heartbeat.memberId());
        StreamsRemoval.REMOVAL.leave(draft, heartbeat);
        ReplacedThreads.onLeave(draft, before);
        draft.reply(index, StreamsHeartbeatResponse.left(heartbeat.memberId(), heartbeat.memberEpoch()));
    }
}
