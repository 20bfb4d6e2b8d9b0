package io.muster.gateway.kafka.api.classic;

import io.muster.core.limit.ClientText;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.Response;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.common.HiddenMembers;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.ClientTrait;
import io.muster.gateway.message.EmbeddedProtocol;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * JoinGroup (classic protocol). An owned consumer group with members takes the classic member in (ADR 15). An empty
 * group is released to the brokers, just as Kafka converts it to a classic group. Joins of any other group are passed,
 * at any size.
 *
 * @param adoptsByDefault whether a new consumer's join should first let the leader adopt its group
 */
record JoinGroupApi(ClassicTraffic traffic, HiddenMembers ours, AbandonedMembers abandoned, boolean adoptsByDefault)
        implements Api {
    private static final short FIRST_THAT_LEARNS_ID = 4;
    private static final int MAX_ID_PREFIX = 200;

    /** Errors about the group rather than the request or the client. */
    private static final Set<Errors> ABOUT_THE_GROUP = Set.of(
            Errors.NONE, Errors.INCONSISTENT_GROUP_PROTOCOL, Errors.UNKNOWN_MEMBER_ID, Errors.GROUP_MAX_SIZE_REACHED);

    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        JoinGroupRequestData head = withoutProtocols(request);
        return OrderingKey.of(
                OrderingKey.Kind.CLASSIC, head.groupId(), !traffic.isForCoordinator(head.groupId()) && !mayAdopt(head));
    }

    private boolean mayAdopt(JoinGroupRequestData join) {
        return adoptsByDefault
                && join.memberId().isEmpty()
                && join.protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL)
                && traffic.hasLeader(join.groupId());
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        JoinGroupRequestData head = withoutProtocols(request);
        ClaimLookup claims = ClaimLookup.of(ours, session);
        if (head.memberId().isEmpty()) {
            abandoned.onNewJoin(head.groupId(), session);
        }
        if (!traffic.isForCoordinator(head.groupId())) {
            JoinGroupRequestData asked =
                    request.bodyIfAffordable(JoinGroupRequestData.class).orElse(head);
            if (!mayAdopt(asked)
                    || EmbeddedProtocol.subscription(asked)
                            .profile()
                            .adoptionObstacle()
                            .isPresent()) {
                return traffic.join(asked, request.version(), session.principal(), claims)
                        .route();
            }
        }
        Join join = new Join(traffic, request.body(JoinGroupRequestData.class), request, session, claims);
        return Route.Answer.of(join.probe()
                .thenCompose(upstream -> ABOUT_THE_GROUP.contains(Errors.forCode(upstream.errorCode()))
                        ? join.decide()
                        : CompletableFuture.<ApiMessage>completedFuture(upstream)));
    }

    private static JoinGroupRequestData withoutProtocols(KafkaRequest request) throws MalformedRequestException {
        return request.fieldsBefore("protocols", JoinGroupRequestData.class);
    }

    /** One request on its way. */
    private record Join(
            ClassicTraffic traffic,
            JoinGroupRequestData asked,
            KafkaRequest request,
            ClientSession session,
            ClaimLookup claims) {
        /**
         * Probes the broker with a join that has no protocol and so cannot succeed. The broker checks permissions and the session
         * timeout first, and creates no group for an unknown member.
         */
        CompletableFuture<JoinGroupResponseData> probe() {
            JoinGroupRequestData probe = asked.duplicate()
                    .setMemberId(ClassicCommand.PROBE_MEMBER_ID)
                    .setProtocolType("")
                    .setProtocols(new JoinGroupRequestProtocolCollection());
            return session.upstream()
                    .call(ApiKeys.JOIN_GROUP, request.version(), probe)
                    .thenApply(answer -> {
                        JoinGroupResponseData response = (JoinGroupResponseData) answer;
                        return response.memberId().equals(ClassicCommand.PROBE_MEMBER_ID)
                                ? response.setMemberId(asked.memberId())
                                : response;
                    });
        }

        CompletableFuture<ApiMessage> decide() {
            ClassicCommand.Join command = new ClassicCommand.Join(
                    new ClassicCommand.Sender(
                            asked.groupId(), isNew() ? newMemberId() : asked.memberId(), asked.groupInstanceId()),
                    isNew(),
                    request.version() >= FIRST_THAT_LEARNS_ID,
                    session.client(request),
                    asked.protocolType(),
                    EmbeddedProtocol.subscription(asked).withPrincipal(session.principal()));
            return traffic.ask(command, request, session)
                    .thenCompose(response -> HeldJoin.after(command, response, session))
                    .thenCompose(response -> onDecision(command, response));
        }

        /** Has the form of a broker's, because people and programs find their members by that. */
        private String newMemberId() {
            String name = Objects.requireNonNullElse(
                    asked.groupInstanceId(), session.client(request).clientId());
            return ClientText.truncate(name, MAX_ID_PREFIX) + "-"
                    + UUID.nameUUIDFromBytes(session.thread().newId().getBytes(StandardCharsets.UTF_8));
        }

        private CompletableFuture<ApiMessage> onDecision(ClassicCommand.Join command, Response response) {
            if (response instanceof Response.JoinUpstream upstream) {
                return upstream.groupIsEmpty() ? joinEmptyGroup() : joinAnew();
            }
            return traffic.isForBroker(asked.groupId(), response)
                    ? pass()
                    : CompletableFuture.completedFuture(answer(command, response));
        }

        private ApiMessage answer(ClassicCommand.Join command, Response response) {
            if (response instanceof Response.ClassicJoined joined) {
                return joined(command.memberId(), joined.generation(), joined.leaderId());
            }
            Errors error = ClassicTraffic.errorOf(response);
            if (error == Errors.UNKNOWN_MEMBER_ID
                    && !command.subscription().owned().isEmpty()
                    && session.software().has(ClientTrait.KEEPS_PARTITIONS_AFTER_JOIN)) {
                return joined(command.memberId(), 0, ""); // its SyncGroup gets the error
            }
            return refusal(error).setMemberId(error == Errors.MEMBER_ID_REQUIRED ? command.memberId() : "");
        }

        /** A leader runs its assignor, and several fail on an empty list of members. Its result is ignored, so it is given only itself. */
        private JoinGroupResponseData joined(String memberId, int generation, String leaderId) {
            JoinGroupRequestProtocol protocol = asked.protocols().iterator().next();
            JoinGroupResponseData joined = new JoinGroupResponseData()
                    .setMemberId(memberId)
                    .setGenerationId(generation)
                    .setLeader(leaderId)
                    .setProtocolType(ClassicCommand.CONSUMER_PROTOCOL)
                    .setProtocolName(protocol.name());
            if (memberId.equals(leaderId)) {
                joined.members()
                        .add(new JoinGroupResponseMember()
                                .setMemberId(memberId)
                                .setGroupInstanceId(asked.groupInstanceId())
                                .setMetadata(protocol.metadata()));
            }
            return joined;
        }

        /**
         * The broker does not know the member's old id, so the member must drop it, and gets the broker's error for an unknown id. A
         * client takes the id in MEMBER_ID_REQUIRED only if it has none.
         */
        private CompletableFuture<ApiMessage> joinAnew() {
            return isNew()
                    ? decide()
                    : CompletableFuture.completedFuture(
                            refusal(Errors.UNKNOWN_MEMBER_ID).setMemberId(asked.memberId()));
        }

        private CompletableFuture<ApiMessage> joinEmptyGroup() {
            if (asked.protocolType().isEmpty() || asked.protocols().isEmpty()) {
                return CompletableFuture.completedFuture(refusal(Errors.INCONSISTENT_GROUP_PROTOCOL));
            }
            if (!isNew()) {
                return CompletableFuture.completedFuture(
                        refusal(Errors.UNKNOWN_MEMBER_ID).setMemberId(asked.memberId()));
            }
            return session.ask(new GroupCommand.Release(asked.groupId()), request)
                    .thenCompose(response -> response instanceof Response.Done || Answers.isNotFound(response)
                            ? pass()
                            : CompletableFuture.completedFuture(refusal(Errors.COORDINATOR_NOT_AVAILABLE)));
        }

        private boolean isNew() {
            return asked.memberId().isEmpty();
        }

        private CompletableFuture<ApiMessage> pass() {
            return traffic.join(asked, request.version(), session.principal(), claims)
                    .send(session);
        }

        private JoinGroupResponseData refusal(Errors error) {
            return ClassicTraffic.joinRefusal(error, request.version());
        }
    }
}
