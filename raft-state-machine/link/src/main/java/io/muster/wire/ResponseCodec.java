package io.muster.wire;

import io.muster.codec.proto.Values;
import io.muster.codec.value.TopologyCodec;
import io.muster.codec.value.ValueCodec;
import io.muster.core.limit.RefusalCause;
import io.muster.core.message.BrokerQuestion;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.Response;
import io.muster.core.message.Response.EndpointPartitions;
import io.muster.core.message.Response.MemberResult;
import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.value.topology.TopicQuestions;
import io.muster.rpc.proto.Wire;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Translates responses. */
public final class ResponseCodec {
    private ResponseCodec() {}

    /** Encodes a response; throws {@link IllegalArgumentException} for one that only operators get. */
    public static Wire.Response encode(Response response) {
        Wire.Response.Builder message = Wire.Response.newBuilder();
        switch (response) {
            case Response.ConsumerHeartbeatResponse answer -> message.setConsumerHeartbeat(encode(answer));
            case Response.StreamsHeartbeatResponse answer -> message.setStreamsHeartbeat(encode(answer));
            case Response.Refused refused -> message.setRefused(encode(refused));
            case Response.Done _ -> message.setDone(Wire.Nothing.getDefaultInstance());
            case Response.CommitAdmitted admitted ->
                message.setCommitAdmitted(Wire.CommitAdmitted.newBuilder()
                        .setIdentity(ValueCodec.encode(admitted.identity()))
                        .setRecreated(CommandEncoder.encode(admitted.recreated()))
                        .setStandsFor(CommandEncoder.encode(admitted.standsFor()))
                        .setRenewsSession(admitted.renewsSession())
                        .setObsolete(ValueCodec.encodeIds(admitted.obsolete())));
            case Response.CommitRefused refused ->
                message.setCommitRefused(Wire.CommitRefused.newBuilder()
                        .setError(refused.error().name())
                        .setClaimed(refused.claimed())
                        .setIgnorable(CommandEncoder.encode(refused.ignorable())));
            case Response.TopicsAllowed topics ->
                message.setTopicsAllowed(Values.Strings.newBuilder().addAllValues(topics.allowed()));
            case Response.MembersRemoved removed -> message.setMembersRemoved(encode(removed));
            case Response.Configs configs ->
                message.setConfigs(
                        Values.StringEntries.newBuilder().addAllEntries(ValueCodec.encodeEntries(configs.configs())));
            case GroupDescription.Consumer description ->
                message.setConsumerDescription(DescriptionCodec.encode(description));
            case GroupDescription.Streams description ->
                message.setStreamsDescription(DescriptionCodec.encode(description));
            case Response.JoinAgain again -> {
                BrokerQuestion.CheckTopics count = again.question();
                message.setCountUnreadRecords(Wire.CountUnreadRecords.newBuilder()
                        .setVersion(count.version())
                        .setHistorySequence(count.historySequence())
                        .setPartitions(ValueCodec.encodeNames(count.partitions()))
                        .setToInspect(ValueCodec.encodeNames(count.questions().toInspect()))
                        .addAllToCreate(
                                TopologyCodec.encodeTopics(count.questions().toCreate())));
            }
            case Response.ClassicJoined joined ->
                message.setClassicJoined(joined.generation())
                        .setClassicLeaderId(joined.leaderId())
                        .setClassicAwaitsPartitions(joined.awaitsPartitions());
            case Response.ClassicSynced synced ->
                message.setClassicSynced(Wire.ClassicSynced.newBuilder()
                        .setAssignment(ValueCodec.encodeNames(synced.assignment()))
                        .setVersion(synced.version()));
            case Response.JoinUpstream upstream -> message.setJoinUpstream(upstream.groupIsEmpty());
            default -> throw new IllegalArgumentException("no message for " + response);
        }
        return message.build();
    }

    /** Decodes a response; throws {@link InvalidFrameException} for an unknown kind. */
    public static Response decode(Wire.Response message) {
        return switch (message.getResponseCase()) {
            case REFUSED -> decode(message.getRefused());
            case DONE -> new Response.Done();
            case CONSUMER_HEARTBEAT -> decode(message.getConsumerHeartbeat());
            case STREAMS_HEARTBEAT -> decode(message.getStreamsHeartbeat());
            case MEMBERS_REMOVED -> decode(message.getMembersRemoved());
            case CONFIGS ->
                new Response.Configs(
                        ValueCodec.decodeEntries(message.getConfigs().getEntriesList()));
            case COMMIT_ADMITTED ->
                new Response.CommitAdmitted(
                        ValueCodec.decode(message.getCommitAdmitted().getIdentity()),
                        CommandCodec.decode(message.getCommitAdmitted().getRecreated()),
                        ValueCodec.decodeIds(message.getCommitAdmitted().getObsolete()),
                        CommandCodec.decode(message.getCommitAdmitted().getStandsFor()),
                        message.getCommitAdmitted().getRenewsSession());
            case TOPICS_ALLOWED ->
                new Response.TopicsAllowed(
                        new TreeSet<>(message.getTopicsAllowed().getValuesList()));
            case COMMIT_REFUSED ->
                new Response.CommitRefused(
                        NameCodec.decodeError(message.getCommitRefused().getError()),
                        message.getCommitRefused().getClaimed(),
                        CommandCodec.decode(message.getCommitRefused().getIgnorable()));
            case CONSUMER_DESCRIPTION -> DescriptionCodec.decode(message.getConsumerDescription());
            case STREAMS_DESCRIPTION -> DescriptionCodec.decode(message.getStreamsDescription());
            case COUNT_UNREAD_RECORDS -> countRequest(message.getCountUnreadRecords());
            case CLASSIC_JOINED ->
                new Response.ClassicJoined(
                        message.getClassicJoined(), message.getClassicLeaderId(), message.getClassicAwaitsPartitions());
            case CLASSIC_SYNCED ->
                new Response.ClassicSynced(
                        ValueCodec.decodeNames(message.getClassicSynced().getAssignment()),
                        message.getClassicSynced().getVersion());
            case JOIN_UPSTREAM -> new Response.JoinUpstream(message.getJoinUpstream());
            case RESPONSE_NOT_SET -> throw new InvalidFrameException("unknown response");
        };
    }

    static Wire.MemberKey encode(MemberKey member) {
        return Wire.MemberKey.newBuilder()
                .setMemberId(member.memberId())
                .setInstanceId(member.instanceId())
                .build();
    }

    static MemberKey decode(Wire.MemberKey message) {
        return new MemberKey(message.getMemberId(), message.getInstanceId());
    }

    private static Wire.ConsumerHeartbeatAnswer encode(Response.ConsumerHeartbeatResponse answer) {
        Wire.ConsumerHeartbeatAnswer.Builder message = Wire.ConsumerHeartbeatAnswer.newBuilder()
                .setMemberId(answer.memberId())
                .setMemberEpoch(answer.memberEpoch())
                .setHeartbeatIntervalMillis(answer.heartbeatIntervalMillis());
        Optional.ofNullable(answer.assignment()).map(ValueCodec::encodeIds).ifPresent(message::setAssignment);
        for (BrokerQuestion question : answer.questions()) {
            if (!(question instanceof BrokerQuestion.ResolvePatterns resolve)) {
                throw new IllegalArgumentException("no field for " + question);
            }
            message.addAllPatternsToResolve(resolve.patterns());
        }
        return message.build();
    }

    private static Response decode(Wire.ConsumerHeartbeatAnswer message) {
        return new Response.ConsumerHeartbeatResponse(
                message.getMemberId(),
                message.getMemberEpoch(),
                message.getHeartbeatIntervalMillis(),
                message.hasAssignment() ? ValueCodec.decodeIds(message.getAssignment()) : null,
                BrokerQuestion.nonEmpty(
                        new BrokerQuestion.ResolvePatterns(new TreeSet<>(message.getPatternsToResolveList()))));
    }

    private static Wire.StreamsHeartbeatAnswer encode(Response.StreamsHeartbeatResponse answer) {
        Wire.StreamsHeartbeatAnswer.Builder message = Wire.StreamsHeartbeatAnswer.newBuilder()
                .setMemberId(answer.memberId())
                .setMemberEpoch(answer.memberEpoch())
                .setHeartbeatIntervalMillis(answer.settings().heartbeatIntervalMillis())
                .setTaskOffsetIntervalMillis(answer.settings().taskOffsetIntervalMillis())
                .setAcceptableRecoveryLag(answer.settings().acceptableRecoveryLag())
                .setTopologyDescriptionRequired(answer.topologyDescriptionRequired())
                .setEndpointInformationEpoch(answer.endpointInformation().epoch());
        answer.questions().forEach(question -> encode(question, message));
        answer.status()
                .forEach(status -> message.addStatus(Wire.StreamsHeartbeatAnswer.StreamsStatus.newBuilder()
                        .setCode(status.code().name())
                        .setDetail(status.detail())));
        Optional.ofNullable(answer.assignment()).map(ValueCodec::encode).ifPresent(message::setAssignment);
        if (answer.endpointInformation().endpoints() != null) {
            message.setEndpoints(encode(answer.endpointInformation().endpoints()));
        }
        return message.build();
    }

    /** Released gateways know each kind of question as a field of its own. */
    private static void encode(BrokerQuestion question, Wire.StreamsHeartbeatAnswer.Builder message) {
        switch (question) {
            case BrokerQuestion.ResolvePatterns resolve -> message.addAllPatternsToResolve(resolve.patterns());
            case BrokerQuestion.ReadEndOffsets read ->
                message.setEndOffsetsToRead(ValueCodec.encodeNames(read.partitions()));
            case BrokerQuestion.CountAbandoned count ->
                message.setAbandonedToCount(ValueCodec.encodeNames(count.partitions()));
            case BrokerQuestion.CreateTopics create ->
                message.addAllTopicsToCreate(TopologyCodec.encodeTopics(create.topics()));
            default -> throw new IllegalArgumentException("no field for " + question);
        }
    }

    private static Wire.StreamsHeartbeatAnswer.EndpointList encode(List<EndpointPartitions> endpoints) {
        Wire.StreamsHeartbeatAnswer.EndpointList.Builder message =
                Wire.StreamsHeartbeatAnswer.EndpointList.newBuilder();
        endpoints.forEach(each -> message.addValues(Wire.StreamsHeartbeatAnswer.EndpointPartitions.newBuilder()
                .setEndpoint(ValueCodec.encode(each.endpoint()))
                .addAllActive(
                        each.active().stream().map(ValueCodec::encodeNames).toList())
                .addAllStandby(
                        each.standby().stream().map(ValueCodec::encodeNames).toList())));
        return message.build();
    }

    private static Response decode(Wire.StreamsHeartbeatAnswer message) {
        return new Response.StreamsHeartbeatResponse(
                message.getMemberId(),
                message.getMemberEpoch(),
                new Response.MemberSettings(
                        message.getHeartbeatIntervalMillis(),
                        message.getTaskOffsetIntervalMillis(),
                        message.getAcceptableRecoveryLag()),
                message.getStatusList().stream().map(ResponseCodec::decode).toList(),
                message.hasAssignment() ? ValueCodec.decode(message.getAssignment()) : null,
                new Response.EndpointInformation(message.getEndpointInformationEpoch(), endpoints(message)),
                message.getTopologyDescriptionRequired(),
                BrokerQuestion.nonEmpty(
                        new BrokerQuestion.ResolvePatterns(new TreeSet<>(message.getPatternsToResolveList())),
                        new BrokerQuestion.ReadEndOffsets(ValueCodec.decodeNames(message.getEndOffsetsToRead())),
                        new BrokerQuestion.CountAbandoned(ValueCodec.decodeNames(message.getAbandonedToCount())),
                        new BrokerQuestion.CreateTopics(TopologyCodec.decodeTopics(message.getTopicsToCreateList()))));
    }

    private static Wire.Refused.Builder encode(Response.Refused refused) {
        Wire.Refused.Builder message = Wire.Refused.newBuilder()
                .setError(refused.error().name())
                .setMessage(refused.message())
                .setCause(refused.cause().name());
        refused.redaction()
                .ifPresent(redaction -> message.getRedactionBuilder()
                        .addAllTopics(redaction.topics())
                        .setMessage(redaction.message()));
        return message;
    }

    private static Response.Refused decode(Wire.Refused message) {
        Wire.Refused.Redaction redaction = message.getRedaction();
        return new Response.Refused(
                NameCodec.decodeError(message.getError()),
                message.getMessage(),
                RefusalCause.named(message.getCause()),
                message.hasRedaction()
                        ? Optional.of(new Response.Redaction(
                                new TreeSet<>(redaction.getTopicsList()), redaction.getMessage()))
                        : Optional.empty());
    }

    private static StreamsStatus decode(Wire.StreamsHeartbeatAnswer.StreamsStatus message) {
        return ValueCodec.constant(StreamsStatus.Code.class, message.getCode())
                .map(code -> new StreamsStatus(code, message.getDetail()))
                .orElseThrow(() -> new InvalidFrameException("unknown status " + message.getCode()));
    }

    private static @Nullable List<EndpointPartitions> endpoints(Wire.StreamsHeartbeatAnswer message) {
        if (!message.hasEndpoints()) {
            return null;
        }
        return message.getEndpoints().getValuesList().stream()
                .map(each -> new EndpointPartitions(
                        ValueCodec.decode(each.getEndpoint()),
                        each.getActiveList().stream()
                                .map(ValueCodec::decodeNames)
                                .toList(),
                        each.getStandbyList().stream()
                                .map(ValueCodec::decodeNames)
                                .toList()))
                .toList();
    }

    private static Wire.MembersRemoved encode(Response.MembersRemoved removed) {
        Wire.MembersRemoved.Builder message = Wire.MembersRemoved.newBuilder();
        removed.results().forEach(result -> {
            Wire.MembersRemoved.Result.Builder one = message.addResultsBuilder().setMember(encode(result.member()));
            if (result.error() != null) {
                one.setError(result.error().name());
            }
        });
        return message.build();
    }

    private static Response decode(Wire.MembersRemoved message) {
        return new Response.MembersRemoved(message.getResultsList().stream()
                .map(result -> new MemberResult(
                        decode(result.getMember()),
                        result.hasError() ? NameCodec.decodeError(result.getError()) : null))
                .toList());
    }

    private static Response countRequest(Wire.CountUnreadRecords message) {
        return new Response.JoinAgain(new BrokerQuestion.CheckTopics(
                message.getVersion(),
                message.getHistorySequence(),
                ValueCodec.decodeNames(message.getPartitions()),
                new TopicQuestions(
                        ValueCodec.decodeNames(message.getToInspect()),
                        TopologyCodec.decodeTopics(message.getToCreateList()))));
    }
}
