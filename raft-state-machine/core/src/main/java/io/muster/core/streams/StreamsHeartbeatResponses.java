package io.muster.core.streams;

import io.muster.core.collection.Partitions;
import io.muster.core.group.Disconnects;
import io.muster.core.group.GroupValidation;
import io.muster.core.group.MemberSteps;
import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerQuestion;
import io.muster.core.message.Response;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.core.message.StreamsGroupRecord.CurrentSet;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.UnconfirmedAssignments;
import io.muster.core.streams.assignment.EndOffsets;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.streams.state.TaskEpochs;
import io.muster.core.streams.topology.InternalTopics;
import io.muster.core.streams.topology.TopologyDescriptions;
import io.muster.core.streams.topology.TopologyReadiness;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.versions.LeftoverRecords;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;

/** Moves members that sent heartbeats towards their targets, and answers them. Lives within one decision. */
final class StreamsHeartbeatResponses {
    private final ClaimRules claims;
    private final StreamsHandOvers handOvers;
    private final List<Prepared> prepared = new ArrayList<>();

    /** One check per decision is enough, as only one gateway is asked at a time. */
    private boolean endOffsetsChecked;

    private boolean patternsChecked;

    /** A response that lacks only its endpoint information. */
    private record Prepared(int index, StreamsHeartbeat heartbeat, StreamsHeartbeatResponse response) {}

    StreamsHeartbeatResponses(ClaimRules claims) {
        this.claims = claims;
        this.handOvers = new StreamsHandOvers(claims);
    }

    /** Answers the heartbeats, except those that wait for a task that is about to be free. */
    void answer(GroupDraft draft, SortedMap<Integer, Arrival> open, TopologyReadiness topologies) {
        open.forEach((index, arrival) -> prepare(draft, index, arrival, topologies));
        if (prepared.isEmpty()) {
            return;
        }
        Response.EndpointInformation published = MemberEndpoints.publish(draft);
        prepared.forEach(each -> draft.reply(
                each.index(),
                each.response().withEndpointInformation(MemberEndpoints.forMember(published, each.heartbeat()))));
    }

    private void prepare(GroupDraft draft, int index, Arrival arrival, TopologyReadiness topologies) {
        StreamsHeartbeat heartbeat = (StreamsHeartbeat) arrival.command();
        Optional<StreamsMember> found = StreamsGroup.of(draft).members().find(heartbeat.memberId());
        if (found.isEmpty()) {
            draft.reply(index, GroupValidation.unknownMember(draft, heartbeat.memberId()));
            return;
        }
        StreamsMember before = found.get();
        TaskReconciliation.Step step = step(draft, before, heartbeat);
        boolean waits = step.withheld()
                && arrival.mayWait()
                && MemberSteps.mayHold(draft, heartbeat)
                && isUntouched(draft, before, heartbeat);
        CurrentSet after = TaskEpochs.afterStep(before.current(), step.current());
        if (MemberSteps.take(draft, index, before, after, waits)) {
            noteUnconfirmed(draft, heartbeat, before, after.assigned().active());
            prepared.add(new Prepared(index, heartbeat, response(draft, heartbeat, before, topologies)));
        }
    }

    /**
     * A thread lists its tasks only if they differ from its last list, and that may be from before it left and joined again. So the tasks
     * of its join count as confirmed, until it lists others or repeats the join.
     */
    private static void noteUnconfirmed(
            GroupDraft draft, StreamsHeartbeat heartbeat, StreamsMember before, Partitions<String> active) {
        Partitions<String> listed =
                before.epoch() == 0 ? active : heartbeat.tasks().active();
        UnconfirmedAssignments.onHeartbeat(
                draft, before, before.current().assigned().active(), active, listed, Function.identity());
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
                others.blocksStandby(process, group.topologyOf(member)),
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

    @SuppressWarnings("ReferenceEquality") // A group that has not changed is the same object.
    private StreamsHeartbeatResponse response(
            GroupDraft draft, StreamsHeartbeat heartbeat, StreamsMember before, TopologyReadiness topologies) {
        boolean changed = draft.group().typed() != draft.before().typed();
        StreamsMember member = changed ? StreamsGroup.of(draft).members().get(before.id()) : before;
        CurrentSet current = member.current();
        boolean tasksChanged = !current.assigned().equals(before.current().assigned());
        boolean moved = heartbeat.joins() || tasksChanged;
        List<InternalTopic> topicsToCreate = InternalTopics.request(draft, topologies, member);
        return new StreamsHeartbeatResponse(
                member.id(),
                current.memberEpoch(),
                new Response.MemberSettings(
                        Disconnects.heartbeatIntervalMillis(draft),
                        draft.config(GroupConfigs.STREAMS_TASK_OFFSET_INTERVAL),
                        GroupConfigs.acceptableRecoveryLag(
                                draft.group(), draft.context().config())),
                HeartbeatStatus.of(draft, heartbeat, member, topologies),
                moved || heartbeat.repeated() || isBehind(heartbeat, before) ? current.assigned() : null,
                Response.EndpointInformation.NONE,
                TopologyDescriptions.ask(draft, heartbeat, member),
                BrokerQuestion.nonEmpty(
                        new BrokerQuestion.ResolvePatterns(patternsToResolve(draft)),
                        new BrokerQuestion.ReadEndOffsets(endOffsetsToRead(draft)),
                        new BrokerQuestion.CountAbandoned(LeftoverRecords.request(draft)),
                        new BrokerQuestion.CreateTopics(topicsToCreate)));
    }

    private SortedSet<String> patternsToResolve(GroupDraft draft) {
        if (patternsChecked) {
            return Collections.emptySortedSet();
        }
        patternsChecked = true;
        return SourcePatterns.toResolve(draft);
    }

    private Partitions<String> endOffsetsToRead(GroupDraft draft) {
        if (endOffsetsChecked) {
            return Partitions.none();
        }
        endOffsetsChecked = true;
        return EndOffsets.request(draft);
    }

    /**
     * Whether the member's owned tasks show that it missed its last assignment. Kafka would not resend it. A task that another member has
     * revoked comes without a new epoch, so the epoch alone does not tell.
     */
    private static boolean isBehind(StreamsHeartbeat heartbeat, StreamsMember before) {
        TaskAssignment has = before.current().assigned();
        TaskAssignment givesUp = before.current().pendingRevocation();
        boolean isOfEpochBefore = heartbeat.memberEpoch() < before.epoch();
        boolean changedWithinEpoch = before.current().previousMemberEpoch() == before.epoch();
        return heartbeat
                .tasks()
                .known()
                .filter(owned -> isOfEpochBefore
                        ? !owned.equals(has)
                        : (changedWithinEpoch && !has.minus(owned).isEmpty())
                                || !owned.intersect(givesUp).isEmpty())
                .isPresent();
    }
}
