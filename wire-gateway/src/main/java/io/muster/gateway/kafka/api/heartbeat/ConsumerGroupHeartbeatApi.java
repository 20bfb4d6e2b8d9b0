package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.collection.Partitions;
import io.muster.core.collection.SafeCopies;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.MemberHeartbeat.Delivery;
import io.muster.core.message.MemberHeartbeat.Sender;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.core.value.member.ClientInfo;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.common.KafkaTypes;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.ClientTrait;
import io.muster.gateway.message.ErrorMapper;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.gateway.message.TopicIds;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** ConsumerGroupHeartbeat (KIP-848), decided by the shard's leader. */
record ConsumerGroupHeartbeatApi(HeartbeatPipeline pipeline) implements Api {
    @Override
    public OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        ConsumerGroupHeartbeatRequestData asked = request.body(ConsumerGroupHeartbeatRequestData.class);
        return pipeline.orderingKey(
                asked.groupId(),
                asked.memberId(),
                asked.instanceId(),
                asked.memberEpoch(),
                asked.topicPartitions() != null);
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        ConsumerGroupHeartbeatRequestData asked = request.body(ConsumerGroupHeartbeatRequestData.class);
        Delivery delivery =
                session.member().deliveries().next(session.software(), asked.memberEpoch(), request.deadlineNanos());
        ConsumerHeartbeat command =
                command(asked, session.client(request), session.principal(), request.version(), delivery);
        return pipeline.route(new Received(command, session, request), session, request.deadlineNanos());
    }

    /** One heartbeat. */
    private record Received(ConsumerHeartbeat command, ClientSession session, KafkaRequest request)
            implements GroupHeartbeat {
        @Override
        public Set<String> topics() {
            List<String> subscribed = command.subscribedTopicNames();
            return subscribed == null ? Set.of() : SafeCopies.sortedSetOf(subscribed);
        }

        @Override
        public Response leaveResponse() {
            return new Response.ConsumerHeartbeatResponse(
                    command.memberId(), command.memberEpoch(), 0, null, List.of());
        }

        @Override
        public Optional<String> liveMemberId(Response answer) {
            return answer instanceof Response.ConsumerHeartbeatResponse member && member.memberEpoch() > 0
                    ? Optional.of(member.memberId())
                    : Optional.empty();
        }

        @Override
        public void onAnswer(Response answer) {
            if (answer instanceof Response.ConsumerHeartbeatResponse member) {
                session.member().deliveries().onInterval(member.heartbeatIntervalMillis());
            }
        }

        @Override
        public ApiMessage answer(Response answer) {
            request.onAnswer(command.groupId(), answer);
            return ConsumerGroupHeartbeatApi.answer(
                    answer instanceof Response.Refused refused && wouldReadOnAfter(refused.error())
                            ? new Response.Refused(GroupError.UNKNOWN_MEMBER_ID, refused.message())
                            : answer);
        }

        /**
         * Both errors mean that the sender is no longer a member. librdkafka 2.14 ignores them and keeps its partitions. After
         * UNKNOWN_MEMBER_ID it gives them up and joins again, and that join gets the true answer (ADR 11).
         */
        private boolean wouldReadOnAfter(GroupError error) {
            return (error == GroupError.GROUP_ID_NOT_FOUND || error == GroupError.FENCED_INSTANCE_ID)
                    && command.memberEpoch() > 0
                    && session.software().has(ClientTrait.IGNORES_REMOVAL);
        }

        @Override
        public ApiMessage refusal(Errors error) {
            return new ConsumerGroupHeartbeatResponseData().setErrorCode(error.code());
        }
    }

    private static ConsumerHeartbeat command(
            ConsumerGroupHeartbeatRequestData data,
            ClientInfo client,
            String principal,
            short version,
            Delivery delivery) {
        return new ConsumerHeartbeat(
                new Sender(
                        data.groupId(),
                        data.memberId(),
                        data.memberEpoch(),
                        data.instanceId(),
                        data.rackId(),
                        data.rebalanceTimeoutMs(),
                        client,
                        version,
                        principal),
                data.subscribedTopicNames(),
                data.subscribedTopicRegex(),
                data.serverAssignor(),
                KafkaTypes.owned(
                        data.topicPartitions(),
                        data.memberEpoch() == ConsumerHeartbeat.JOIN_EPOCH,
                        topic -> TopicIds.fromKafka(topic.topicId()),
                        topic -> topic.partitions()),
                delivery);
    }

    private static ConsumerGroupHeartbeatResponseData answer(Response response) {
        if (!(response instanceof Response.ConsumerHeartbeatResponse answer)) {
            Response.Refused refused = Answers.refusal(response);
            return new ConsumerGroupHeartbeatResponseData()
                    .setErrorCode(ErrorMapper.codeOf(refused.error()))
                    .setErrorMessage(refused.message());
        }
        Partitions<UUID> assigned = answer.assignment();
        return new ConsumerGroupHeartbeatResponseData()
                .setMemberId(answer.memberId())
                .setMemberEpoch(answer.memberEpoch())
                .setHeartbeatIntervalMs(answer.heartbeatIntervalMillis())
                .setAssignment(
                        assigned == null
                                ? null
                                : new Assignment()
                                        .setTopicPartitions(KafkaTypes.entries(
                                                assigned,
                                                (id, numbers) -> new TopicPartitions()
                                                        .setTopicId(TopicIds.toKafka(id))
                                                        .setPartitions(numbers))));
    }
}
