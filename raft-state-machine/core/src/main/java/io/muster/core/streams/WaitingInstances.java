package io.muster.core.streams;

import io.muster.core.group.HeartbeatValidation;
import io.muster.core.message.Arrival;
import io.muster.core.message.Response;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.message.Response.StreamsStatus.Code;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.topology.ConfiguredTopology;
import io.muster.core.topology.TopologyConfiguration;
import io.muster.core.value.GroupError;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Answers the instances that wait for a classic Streams application to leave their group (ADR 15). They are not members, and nothing
 * is stored, so the group remains the brokers'. Any leader recognizes them by {@link StreamsHeartbeat#WAITING_EPOCH}.
 */
record WaitingInstances(ClaimRules claims) {
    private static final int HEARTBEAT_INTERVAL_MILLIS = 1_000;

    /** The time in which all waiting instances learn that the wait is over, and join. */
    static final int REJOIN_MILLIS = 3 * HEARTBEAT_INTERVAL_MILLIS;

    /** With this status, Streams stays in the state REBALANCING, in which it does not clean up its state directory. */
    private static final StreamsStatus DELAYED = new StreamsStatus(
            Code.ASSIGNMENT_DELAYED,
            "Assignment delayed until all instances with the classic protocol have left the group.");

    private static final List<StreamsStatus> SHUTDOWN = List.of(
            new StreamsStatus(
                    Code.SHUTDOWN_APPLICATION,
                    "This instance requested a shutdown. It runs no task, so the other instances go on."),
            new StreamsStatus(Code.ASSIGNMENT_DELAYED, "An instance that shuts down gets no tasks."));

    static boolean exist(GroupDraft draft) {
        return draft.memory().claim().failures().waiter().isPresent();
    }

    /** A leave does not show whether its sender was waiting. */
    static boolean isSender(GroupDraft draft, StreamsHeartbeat heartbeat) {
        return heartbeat.memberEpoch() == StreamsHeartbeat.WAITING_EPOCH
                || (heartbeat.leaves() && !draft.group().exists() && exist(draft));
    }

    /** A topology that does not fit its topics is refused now, while the classic instances still run. */
    void join(GroupDraft draft, int index, Arrival arrival, StreamsHeartbeat heartbeat) {
        Topology sent = Objects.requireNonNull(heartbeat.topology());
        KnownTopics topics = KnownTopics.of(draft);
        SortedSet<String> required = StreamsGroup.of(draft).topologies().requiredTopicsWith(sent);
        if (arrival.mayWait() && !topics.unknownAmong(required).isEmpty()) {
            draft.awaitTopics(index, required);
            return;
        }
        ConfiguredTopology configured = TopologyConfiguration.configure(sent, topics);
        Optional<StreamsStatus> obstacle =
                configured.problem().filter(problem -> problem.code() != Code.MISSING_INTERNAL_TOPICS);
        if (obstacle.isPresent()) {
            draft.refuse(
                    index,
                    GroupError.STREAMS_INVALID_TOPOLOGY,
                    configured
                            .exceeded()
                            .withMessage("The instance could not take over from those with the classic protocol: "
                                    + obstacle.get().detail()));
        } else {
            accept(draft, index, heartbeat);
        }
    }

    /** A fenced client joins again at once, and sends its topology and task offsets. */
    void accept(GroupDraft draft, int index, StreamsHeartbeat heartbeat) {
        Optional<Response.Refused> invalid =
                HeartbeatValidation.emptyStrings(heartbeat, true).or(() -> HeartbeatValidation.longStrings(heartbeat));
        if (invalid.isPresent()) {
            draft.reply(index, invalid.get());
        } else if (heartbeat.leaves()) {
            draft.reply(index, StreamsHeartbeatResponse.left(heartbeat.memberId(), heartbeat.memberEpoch()));
        } else if (heartbeat.shutdownApplication() || claims.keepsWaitingForClassicStreams(draft, heartbeat.client())) {
            draft.reply(index, withoutTasks(draft, heartbeat));
        } else {
            draft.refuse(
                    index,
                    GroupError.FENCED_MEMBER_EPOCH,
                    "The instances with the classic protocol have left. The member must join again.");
        }
    }

    /** Tells an instance that is not a member to wait, or to stop if it has asked for a shutdown. */
    static StreamsHeartbeatResponse withoutTasks(GroupDraft draft, StreamsHeartbeat heartbeat) {
        return new StreamsHeartbeatResponse(
                heartbeat.memberId(),
                StreamsHeartbeat.WAITING_EPOCH,
                new Response.MemberSettings(
                        HEARTBEAT_INTERVAL_MILLIS,
                        draft.config(GroupConfigs.STREAMS_TASK_OFFSET_INTERVAL),
                        GroupConfigs.acceptableRecoveryLag(
                                draft.group(), draft.context().config())),
                heartbeat.shutdownApplication() ? SHUTDOWN : List.of(DELAYED),
                heartbeat.joins() ? TaskAssignment.EMPTY : null,
                new Response.EndpointInformation(heartbeat.endpointInformationEpoch(), null),
                false,
                List.of());
    }
}
