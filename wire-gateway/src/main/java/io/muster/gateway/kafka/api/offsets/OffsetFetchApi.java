package io.muster.gateway.kafka.api.offsets;

import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.common.GroupErrors;
import io.muster.gateway.kafka.api.common.GroupListLimits;
import io.muster.gateway.kafka.api.common.Ownership;
import io.muster.gateway.kafka.offsets.OffsetRequests;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.message.ClientTrait;
import io.muster.gateway.message.ErrorMapper;
import io.muster.gateway.message.ErrorResponses;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * OffsetFetch that names a group which Muster owns: members are validated by the coordinator, then the offsets are read upstream without the
 * member, and only stable ones where the version can ask for that.
 */
record OffsetFetchApi(Coordinator coordinator) implements Api {
    private static final short FIRST_WITH_GROUPS = 8;

    private static final CompletableFuture<OffsetFetchResponseData> NOTHING_ASKED =
            CompletableFuture.completedFuture(new OffsetFetchResponseData());

    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        List<String> groupIds = groupIds(request);
        return OrderingKey.of(OrderingKey.Kind.READ, groupIds, groupIds.stream().noneMatch(this::isOwned));
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        OffsetFetchRequestData fetch = request.body(OffsetFetchRequestData.class);
        boolean anyOwned = groupIds(request).stream().anyMatch(this::isOwned);
        boolean passable = request.version() <= session.upstream().maxVersion(ApiKeys.OFFSET_FETCH);
        if (anyOwned || !passable) {
            return GroupListLimits.refusal(request, fetch, groupIds(request))
                    .orElseGet(() -> Route.Answer.of(answer(session, fetch, request)));
        }
        return asksForAllTopics(fetch) ? Route.Forward.UNREAD : GroupErrors.forwardReportingErrors(request, fetch);
    }

    /** Only tools ask that, and the answer may be very large. */
    private static boolean asksForAllTopics(OffsetFetchRequestData fetch) {
        return fetch.topics() == null || fetch.groups().stream().anyMatch(group -> group.topics() == null);
    }

    /** Refuses the fetch, which could otherwise return an offset older than the one just committed. */
    @Override
    public Optional<ApiMessage> responseIfLate(KafkaRequest request) throws MalformedRequestException {
        OffsetFetchRequestData fetch = request.body(OffsetFetchRequestData.class);
        return Optional.of(ErrorResponses.of(request, fetch, Errors.COORDINATOR_NOT_AVAILABLE));
    }

    private static List<String> groupIds(KafkaRequest request) throws MalformedRequestException {
        OffsetFetchRequestData fetch = request.body(OffsetFetchRequestData.class);
        return request.version() < FIRST_WITH_GROUPS
                ? List.of(fetch.groupId())
                : fetch.groups().stream().map(OffsetFetchRequestGroup::groupId).toList();
    }

    private boolean isOwned(String groupId) {
        return Ownership.mayBeOwned(coordinator, groupId);
    }

    private CompletableFuture<ApiMessage> answer(
            ClientSession session, OffsetFetchRequestData fetch, KafkaRequest request) {
        OffsetRequests connection = session.offsets();
        short version = request.version();
        if (version < FIRST_WITH_GROUPS) {
            return connection.fetch(fetch, version).thenApply(ApiMessage.class::cast);
        }
        return Answers.inTurns(
                        fetch.groups(),
                        group -> isOwned(group.groupId())
                                ? validateMember(session, group, request.deadlineNanos())
                                : CompletableFuture.completedFuture(Verdict.PASS),
                        session.thread())
                .thenCompose(verdicts -> fetch(connection, fetch, version, verdicts));
    }

    /** How to handle one group of the request. */
    private record Verdict(Errors error, boolean stripMember) {
        private static final Verdict PASS = new Verdict(Errors.NONE, false);
        private static final Verdict STRIP_MEMBER = new Verdict(Errors.NONE, true);

        static Verdict refuse(Errors error) {
            return new Verdict(error, false);
        }

        boolean refuses() {
            return error != Errors.NONE;
        }
    }

    private CompletableFuture<Verdict> validateMember(
            ClientSession session, OffsetFetchRequestGroup group, long deadlineNanos) {
        if (group.memberId() == null) {
            // Kafka also answers UNKNOWN_SERVER_ERROR for an epoch without a member id.
            boolean invalid = group.memberEpoch() >= 0 && coordinator.owns(group.groupId());
            return CompletableFuture.completedFuture(
                    invalid ? Verdict.refuse(Errors.UNKNOWN_SERVER_ERROR) : Verdict.PASS);
        }
        if (group.memberId().isEmpty() && coordinator.owns(group.groupId())) {
            return CompletableFuture.completedFuture(Verdict.refuse(Errors.UNKNOWN_MEMBER_ID));
        }
        return session.offsets()
                .ask(
                        new CommitCommand.AdmitFetch(group.groupId(), group.memberId(), group.memberEpoch()),
                        deadlineNanos)
                .thenApply(response -> verdict(response, session.software()));
    }

    /**
     * The Java client gets its offsets at any epoch, which changes nothing (ADR 11). A heartbeat may overtake its fetch, and
     * STALE_MEMBER_EPOCH ends a stream thread that has begun to rejoin by the time it reads the answer.
     */
    private static Verdict verdict(Response response, ClientSoftware software) {
        if (response instanceof Response.Done) {
            return Verdict.STRIP_MEMBER;
        }
        if (response instanceof Response.CommitRefused refused) {
            if (refused.error() == GroupError.STALE_MEMBER_EPOCH && software.has(ClientTrait.FAILS_ON_STALE_EPOCH)) {
                return Verdict.STRIP_MEMBER;
            }
            return refused.claimed() ? Verdict.refuse(ErrorMapper.errorOf(refused.error())) : Verdict.PASS;
        }
        return Verdict.refuse(Answers.errorOf(response));
    }

    /** Groups of members ask for stable offsets, the others for what the client asked for. */
    private static CompletableFuture<ApiMessage> fetch(
            OffsetRequests connection, OffsetFetchRequestData request, short version, List<Verdict> verdicts) {
        List<OffsetFetchRequestGroup> ofMembers = new ArrayList<>();
        List<OffsetFetchRequestGroup> others = new ArrayList<>();
        for (int i = 0; i < verdicts.size(); i++) {
            Verdict verdict = verdicts.get(i);
            OffsetFetchRequestGroup group = request.groups().get(i).duplicate();
            if (verdict.stripMember() || verdict.refuses()) {
                group.setMemberId(null).setMemberEpoch(-1);
            }
            if (verdict.refuses()) {
                // Whether the client may see the group at all comes first, as in Kafka.
                group.setTopics(List.of());
            }
            (verdict.stripMember() ? ofMembers : others).add(group);
        }
        CompletableFuture<OffsetFetchResponseData> membersAnswer =
                ofMembers.isEmpty() ? NOTHING_ASKED : connection.fetch(asking(ofMembers, true), version);
        CompletableFuture<OffsetFetchResponseData> othersAnswer = others.isEmpty() && !ofMembers.isEmpty()
                ? NOTHING_ASKED
                : connection.fetch(asking(others, request.requireStable()), version);
        return membersAnswer.thenCombine(
                othersAnswer, (first, second) -> merged(first, second, request.groups(), verdicts));
    }

    private static OffsetFetchRequestData asking(List<OffsetFetchRequestGroup> groups, boolean requireStable) {
        return new OffsetFetchRequestData().setGroups(groups).setRequireStable(requireStable);
    }

    /** Upstream's groups and the refused ones, in the order of the request, which may name a group more than once. */
    private static ApiMessage merged(
            OffsetFetchResponseData ofMembers,
            OffsetFetchResponseData ofOthers,
            List<OffsetFetchRequestGroup> asked,
            List<Verdict> verdicts) {
        Map<String, Deque<OffsetFetchResponseGroup>> membersLeft = byId(ofMembers);
        Map<String, Deque<OffsetFetchResponseGroup>> othersLeft = byId(ofOthers);
        List<OffsetFetchResponseGroup> all = new ArrayList<>();
        for (int i = 0; i < verdicts.size(); i++) {
            Verdict verdict = verdicts.get(i);
            String groupId = asked.get(i).groupId();
            Deque<OffsetFetchResponseGroup> left = (verdict.stripMember() ? membersLeft : othersLeft).get(groupId);
            OffsetFetchResponseGroup group = left == null ? null : left.poll();
            if (group == null) {
                group = refused(groupId, Errors.UNKNOWN_SERVER_ERROR.code());
            } else if (verdict.refuses() && group.errorCode() == Errors.NONE.code()) {
                group = refused(groupId, verdict.error().code());
            }
            all.add(group);
        }
        return ofOthers.duplicate()
                .setThrottleTimeMs(Math.max(ofMembers.throttleTimeMs(), ofOthers.throttleTimeMs()))
                .setGroups(all);
    }

    /** Each group's answers in the order in which it was asked about. */
    private static Map<String, Deque<OffsetFetchResponseGroup>> byId(OffsetFetchResponseData answer) {
        Map<String, Deque<OffsetFetchResponseGroup>> groups = new TreeMap<>();
        answer.groups()
                .forEach(group -> groups.computeIfAbsent(group.groupId(), id -> new ArrayDeque<>())
                        .add(group));
        return groups;
    }

    private static OffsetFetchResponseGroup refused(String groupId, short error) {
        return new OffsetFetchResponseGroup().setGroupId(groupId).setErrorCode(error);
    }
}
