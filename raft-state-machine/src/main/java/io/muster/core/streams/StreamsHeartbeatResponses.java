package io.muster.core.streams;

import io.muster.core.collection.Partitions;
import io.muster.core.group.GroupValidation;
import io.muster.core.group.MemberSteps;
import io.muster.core.message.Arrival;
import io.muster.core.message.Response;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.core.message.StreamsGroupRecord.CurrentSet;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.Endpoint;
import io.muster.core.value.TaskAssignment;
import io.muster.core.value.Topology.InternalTopic;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Moves members that sent heartbeats towards their targets, and answers them. Lives within one decision. */
final class StreamsHeartbeatResponses {
    private final ClaimRules claims;
    private final StreamsHandOvers handOvers;
    private final MemberEndpoints memberEndpoints = new MemberEndpoints();

    /** One check per decision is enough, as only one gateway is asked at a time. */
    private boolean endOffsetsChecked;

    StreamsHeartbeatResponses(ClaimRules claims) {
        this.claims = claims;
        this.handOvers = new StreamsHandOvers(claims);
    }

    /**
     * Answers one heartbeat, or leaves it to wait for a task that is about to be free.
     *
     * @param createsGroup whether it is the join that created the group
     */
    void answer(GroupDraft draft, int index, Arrival arrival, TopologyReadiness topologies, boolean createsGroup) {
        StreamsHeartbeat heartbeat = (StreamsHeartbeat) arrival.command();
        Optional<StreamsMember> found = StreamsGroup.of(draft).members().find(heartbeat.memberId());
        if (found.isEmpty()) {
            draft.reply(index, GroupValidation.unknownMember(draft, heartbeat.memberId()));
            return;
        }
        StreamsMember before = found.get();
        TaskReconciliation.Step step = step(draft, before, heartbeat);
        boolean waits = step.withheld() && arrival.mayWait() && isUntouched(draft, before, heartbeat);
        CurrentSet after = TaskEpochs.afterStep(draft, before.current(), step.current());
        if (MemberSteps.take(draft, index, before, after, waits)) {
            draft.reply(index, answer(draft, heartbeat, before, topologies, createsGroup));
        }
    }

    private TaskReconciliation.Step step(GroupDraft draft, StreamsMember found, StreamsHeartbeat heartbeat) {
        StreamsGroup group = StreamsGroup.of(draft);
        StreamsMember member = claims.mayKeep(draft) ? found : withoutTarget(found);
        if (member.isReconciledTo(group.assignmentEpoch())) {
            return new TaskReconciliation.Step(member.current(), false);
        }
        OtherMembersTasks others = new OtherMembersTasks(group, member.id());
        String process = member.profile().processId();
        TaskReconciliation.Rules rules = new TaskReconciliation.Rules(
                others.blocksActive(process, group.topologyOf(member)),
                others.blocksStandby(process),
                handOvers.to(draft, member.id(), group.topologyOf(member)));
        return new TaskReconciliation(
                        member.current(),
                        member.target(),
                        group.assignmentEpoch(),
                        heartbeat.tasks().known(),
                        rules)
                .next();
    }

    private static StreamsMember withoutTarget(StreamsMember member) {
        return new StreamsMember(member.profile(), member.current(), TaskAssignment.EMPTY, member.offsets());
    }

    /** Whether nothing was recorded on behalf of this heartbeat. */
    private static boolean isUntouched(GroupDraft draft, StreamsMember member, StreamsHeartbeat heartbeat) {
        return !heartbeat.joins()
                && !heartbeat.shutdownApplication()
                && StreamsGroup.of(draft.before())
                        .members()
                        .find(member.id())
                        .filter(old -> old.profile().equals(member.profile())
                                && old.offsets().equals(member.offsets()))
                        .isPresent();
    }

    private StreamsHeartbeatResponse answer(
            GroupDraft draft,
            StreamsHeartbeat heartbeat,
            StreamsMember before,
            TopologyReadiness topologies,
            boolean createsGroup) {
        boolean changed = draft.group().typed() != draft.before().typed();
        StreamsMember member = changed ? StreamsGroup.of(draft).members().get(before.id()) : before;
        CurrentSet current = member.current();
        boolean tasksChanged = !current.assigned().equals(before.current().assigned());
        boolean moved = heartbeat.joins() || tasksChanged;
        if (tasksChanged) {
            memberEndpoints.onTasksChanged(draft, member);
        }
        Response.EndpointInformation endpoints = memberEndpoints.inform(
                draft,
                heartbeat.endpointInformationEpoch(),
                (changed && endpointChanged(draft, member))
                        || (tasksChanged && member.profile().userEndpoint() != null),
                createsGroup);
        List<InternalTopic> topicsToCreate = InternalTopics.request(draft, topologies, member);
        return new StreamsHeartbeatResponse(
                member.id(),
                current.memberEpoch(),
                new Response.MemberSettings(
                        draft.config(GroupConfigs.STREAMS_HEARTBEAT_INTERVAL),
                        draft.config(GroupConfigs.STREAMS_TASK_OFFSET_INTERVAL),
                        GroupConfigs.acceptableRecoveryLag(
                                draft.group(), draft.context().config())),
                HeartbeatStatus.of(draft, heartbeat, member, topologies),
                moved || heartbeat.repeated() || isBehind(heartbeat, before) ? current.assigned() : null,
                endpoints,
                new Response.FollowUps(
                        TopologyDescriptions.ask(draft, heartbeat, member), topicsToCreate, endOffsetsToRead(draft)));
    }

    private Partitions<String> endOffsetsToRead(GroupDraft draft) {
        if (endOffsetsChecked) {
            return Partitions.none();
        }
        endOffsetsChecked = true;
        return EndOffsets.request(draft);
    }

    /** Whether the member's owned tasks show that it missed its last assignment. Kafka would not resend it. */
    private static boolean isBehind(StreamsHeartbeat heartbeat, StreamsMember before) {
        TaskAssignment has = before.current().assigned();
        TaskAssignment givesUp = before.current().pendingRevocation();
        boolean isOfEpochBefore = heartbeat.memberEpoch() < before.epoch();
        return heartbeat
                .tasks()
                .known()
                .filter(owned -> isOfEpochBefore
                        ? !owned.equals(has)
                        : !owned.intersect(givesUp).isEmpty())
                .isPresent();
    }

    /** Whether the member's endpoint differs from its previous one, or from its static predecessor's. */
    private static boolean endpointChanged(GroupDraft draft, StreamsMember member) {
        StreamsMembers members = StreamsGroup.of(draft.before()).members();
        Endpoint before = members.findOrStatic(member.id(), member.profile().instanceId())
                .map(old -> old.profile().userEndpoint())
                .orElse(null);
        return !Objects.equals(before, member.profile().userEndpoint());
    }
}
