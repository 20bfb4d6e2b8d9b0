package io.muster.gateway.kafka.api.classic;

import io.muster.core.message.ClassicCommand;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.ObservedGroup;
import io.muster.core.message.Response;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.common.GroupErrors;
import io.muster.gateway.kafka.api.common.HiddenMembers;
import io.muster.gateway.kafka.api.common.MemberRequests;
import io.muster.gateway.kafka.api.common.Ownership;
import io.muster.gateway.kafka.offsets.OffsetRequests;
import io.muster.gateway.message.EmbeddedProtocol;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.KafkaRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Passes the requests of a classic group's members to the broker, and notes what its answers show of them (ADR 15). An
 * answer that arrives after Muster has begun to take the group over no longer holds, and the member must rejoin.
 * A JoinGroup gets NOT_COORDINATOR for that, because REBALANCE_IN_PROGRESS ends aiokafka and Java before 2.8.
 */
record ClassicTraffic(Coordinator coordinator) {
    private static final short FIRST_JOIN_WITH_NULL_PROTOCOL = 7;

    /**
     * A request for the broker.
     *
     * @param answered turns the broker's answer into another; empty keeps it
     * @param reviewed may replace a refusal afterwards
     */
    record Forwarded(
            ApiKeys api,
            short version,
            ApiMessage request,
            Function<ApiMessage, Optional<ApiMessage>> answered,
            Function<ApiMessage, CompletableFuture<ApiMessage>> reviewed)
            implements Route.ResponseRewrite {
        /** Passes the client's own frame. */
        Route route() {
            return Route.Forward.rewritten(this);
        }

        @Override
        public Optional<ApiMessage> rewrite(ByteBuffer body) {
            ApiMessage answer = KafkaFrames.readResponse(body, api, version);
            return answered.apply(answer).or(() -> GroupErrors.ifRefusal(request, answer));
        }

        @Override
        public CompletableFuture<ApiMessage> review(ApiMessage rewritten) {
            return reviewed.apply(rewritten);
        }

        /** Sends the request anew, after Muster has found that it is not its own. */
        CompletableFuture<ApiMessage> send(ClientSession session) {
            return session.upstream()
                    .call(api, version, request)
                    .thenCompose(answer -> review(answered.apply(answer).orElse(answer)));
        }
    }

    Forwarded join(JoinGroupRequestData asked, short version, String principal, ClaimLookup claims) {
        coordinator.observedGroups().joinPassed(asked.groupId(), asked.rebalanceTimeoutMs());
        Function<ApiMessage, Optional<ApiMessage>> answered = answer -> {
            Optional<Errors> instead = onJoinResponse(asked, principal, (JoinGroupResponseData) answer);
            coordinator.observedGroups().joinAnswered(asked.groupId());
            if (instead.isEmpty() && HiddenMembers.removeFrom((JoinGroupResponseData) answer)) {
                return Optional.of(answer);
            }
            return instead.map(error -> joinRefusal(error, version)
                    .setMemberId(asked.memberId())
                    .setThrottleTimeMs(((JoinGroupResponseData) answer).throttleTimeMs()));
        };
        return new Forwarded(
                ApiKeys.JOIN_GROUP,
                version,
                asked,
                answered,
                answer -> unlessByAClaim(asked, (JoinGroupResponseData) answer, claims));
    }

    /**
     * INCONSISTENT_GROUP_PROTOCOL ends a consumer, and the broker may have a claim before this gateway learns of its group. So the refusal
     * stands only if the coordinator knows nothing of the group, and no earlier cluster has left its claim there. The question also makes
     * the leader remove such a claim, if it may.
     */
    private CompletableFuture<ApiMessage> unlessByAClaim(
            JoinGroupRequestData asked, JoinGroupResponseData answer, ClaimLookup claims) {
        if (answer.errorCode() != Errors.INCONSISTENT_GROUP_PROTOCOL.code()
                || !asked.protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL)) {
            return CompletableFuture.completedFuture(answer);
        }
        return coordinator
                .submit(ClassicCommand.Heartbeat.probe(asked.groupId()))
                .thenCompose(response ->
                        Answers.isNotFound(response) && !asked.protocols().isEmpty()
                                ? claims.mayBeClaimed(asked.groupId(), true)
                                : CompletableFuture.completedFuture(!Answers.isNotFound(response)))
                .thenApply(claimed -> claimed ? answer.setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code()) : answer);
    }

    Forwarded sync(SyncGroupRequestData asked, short version, ClaimLookup claims) {
        return new Forwarded(
                ApiKeys.SYNC_GROUP,
                version,
                asked,
                answer -> onSyncResponse(asked, (SyncGroupResponseData) answer)
                        ? Optional.empty()
                        : Optional.of(new SyncGroupResponseData()
                                .setThrottleTimeMs(((SyncGroupResponseData) answer).throttleTimeMs())
                                .setErrorCode(Errors.REBALANCE_IN_PROGRESS.code())),
                answer -> unlessClaimed(asked.groupId(), ((SyncGroupResponseData) answer).errorCode(), claims)
                        .thenApply(((SyncGroupResponseData) answer)::setErrorCode));
    }

    Forwarded heartbeat(HeartbeatRequestData asked, short version, ClaimLookup claims) {
        return new Forwarded(
                ApiKeys.HEARTBEAT,
                version,
                asked,
                answer -> onHeartbeatResponse(asked, (HeartbeatResponseData) answer),
                answer -> unlessClaimed(asked.groupId(), ((HeartbeatResponseData) answer).errorCode(), claims)
                        .thenApply(((HeartbeatResponseData) answer)::setErrorCode));
    }

    /**
     * A gateway that starts without a leader passes the requests of Muster's own members too. The broker does not know those, and its
     * error would make them drop their ids and partitions. A member that has expired at the brokers must still hear of that.
     */
    private CompletableFuture<Short> unlessClaimed(String groupId, short errorCode, ClaimLookup claims) {
        return errorCode == Errors.UNKNOWN_MEMBER_ID.code() && Ownership.mayBeOwned(coordinator, groupId)
                ? claims.mayBeClaimed(groupId, false)
                        .thenApply(claimed -> claimed ? Errors.NOT_COORDINATOR.code() : errorCode)
                : CompletableFuture.completedFuture(errorCode);
    }

    private Optional<ApiMessage> onHeartbeatResponse(HeartbeatRequestData asked, HeartbeatResponseData answer) {
        Errors error = Errors.forCode(answer.errorCode());
        if (error == Errors.NONE || error == Errors.REBALANCE_IN_PROGRESS) {
            note(asked.groupId(), new ObservedGroup.Member(asked.memberId(), asked.generationId(), null, null, false));
        }
        if (error == Errors.NONE
                && coordinator.hasLeader(asked.groupId())
                && coordinator.observedGroups().takeReminder(asked.groupId(), asked.generationId())) {
            var _ = coordinator.submit(new GroupCommand.TryAdoption(asked.groupId()));
        }
        return error == Errors.UNKNOWN_MEMBER_ID && coordinator.owns(asked.groupId())
                ? Optional.of(answer.setErrorCode(Errors.REBALANCE_IN_PROGRESS.code()))
                : Optional.empty();
    }

    /** Whether the coordinator decides. While nobody can say whose the group is, the broker does: it refuses members of claimed groups. */
    boolean isForCoordinator(String groupId) {
        return Ownership.isForCoordinator(coordinator, groupId);
    }

    boolean hasLeader(String groupId) {
        return coordinator.hasLeader(groupId);
    }

    /** Whether the request is for the broker after all, by the coordinator's answer or for lack of one. */
    boolean isForBroker(String groupId, Response response) {
        return Answers.isNotFound(response) || (response instanceof Response.Refused && !coordinator.owns(groupId));
    }

    /** Asks the coordinator, through a change of leader if the group is known to be Muster's. */
    CompletableFuture<Response> ask(ClassicCommand command, KafkaRequest request, ClientSession session) {
        return coordinator.owns(command.groupId())
                ? MemberRequests.ask(command, session, request.deadlineNanos())
                : MemberRequests.submit(coordinator, command, session);
    }

    /** Of the retriable errors, only NOT_COORDINATOR makes every classic client try again without failing its application. */
    static Errors errorOf(Response refusal) {
        return OffsetRequests.isRetriable(refusal) ? Errors.NOT_COORDINATOR : Answers.errorOf(refusal);
    }

    static JoinGroupResponseData joinRefusal(Errors error, short version) {
        return new JoinGroupResponseData()
                .setErrorCode(error.code())
                .setProtocolName(version < FIRST_JOIN_WITH_NULL_PROTOCOL ? "" : null)
                .setMemberId("");
    }

    /** The error to answer instead, if any. */
    private Optional<Errors> onJoinResponse(
            JoinGroupRequestData asked, String principal, JoinGroupResponseData answer) {
        Errors error = Errors.forCode(answer.errorCode());
        String groupId = asked.groupId();
        if (error == Errors.NONE || error == Errors.MEMBER_ID_REQUIRED) {
            boolean holds = !asked.protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL)
                    || note(groupId, member(asked, principal, answer))
                    || error == Errors.MEMBER_ID_REQUIRED;
            return holds ? Optional.empty() : Optional.of(Errors.NOT_COORDINATOR);
        }
        if (error == Errors.INCONSISTENT_GROUP_PROTOCOL
                && (!coordinator.ownershipKnown(groupId)
                        || coordinator.observedGroups().wasJustReleased(groupId))) {
            // It may be the claim's refusal, which would end the client.
            return Optional.of(Errors.COORDINATOR_NOT_AVAILABLE);
        }
        boolean mayBeTheClaims = error == Errors.UNKNOWN_MEMBER_ID || error == Errors.INCONSISTENT_GROUP_PROTOCOL;
        return mayBeTheClaims && coordinator.owns(groupId) ? Optional.of(Errors.NOT_COORDINATOR) : Optional.empty();
    }

    /** The protocol that the broker has chosen goes first, because the member names it in SyncGroup. A join that passed unread has none. */
    private static ObservedGroup.Member member(
            JoinGroupRequestData asked, String principal, JoinGroupResponseData answer) {
        if (asked.protocols().isEmpty()) {
            return new ObservedGroup.Member(answer.memberId(), answer.generationId(), null, null, false);
        }
        ClassicSubscription joined = EmbeddedProtocol.subscription(asked);
        ClassicProfile profile = joined.profile();
        List<String> protocols = new ArrayList<>(profile.protocols());
        protocols.sort(Comparator.comparing(name -> !name.equals(answer.protocolName())));
        ClassicSubscription subscription = new ClassicSubscription(
                new ClassicProfile(
                        profile.sessionTimeoutMillis(),
                        protocols,
                        profile.version(),
                        answer.memberId().equals(answer.leader())
                                ? ClassicProfile.Role.LEADER
                                : ClassicProfile.Role.FOLLOWER),
                joined.rebalanceTimeoutMillis(),
                joined.topics(),
                joined.rackId(),
                joined.owned(),
                principal);
        return new ObservedGroup.Member(answer.memberId(), answer.generationId(), subscription, null, false);
    }

    /** Whether the answer holds. */
    private boolean onSyncResponse(SyncGroupRequestData asked, SyncGroupResponseData answer) {
        Errors error = Errors.forCode(answer.errorCode());
        if (error != Errors.NONE) {
            return error != Errors.UNKNOWN_MEMBER_ID || !coordinator.owns(asked.groupId());
        }
        return EmbeddedProtocol.assignment(answer.assignment())
                .map(read -> note(
                        asked.groupId(),
                        new ObservedGroup.Member(
                                asked.memberId(), asked.generationId(), null, read.partitions(), read.hasUserData())))
                .orElseGet(() -> coordinator.observedGroups().noteUnknown(asked.groupId(), coordinator::owns));
    }

    private boolean note(String groupId, ObservedGroup.Member member) {
        return coordinator.observedGroups().note(groupId, member, coordinator::owns);
    }
}
