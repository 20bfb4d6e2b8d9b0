package io.muster.gateway.kafka.api.groups;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.BrokerGroupLookup;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.gateway.message.PinnedVersions;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Share groups are the brokers'. But a broker does not know a group of Muster's until it is claimed (ADR 5), and would give its id to a
 * share group. Until then the gateway refuses in the broker's place.
 */
record ShareGroupApi(Coordinator coordinator) implements Api {
    private static final short NOT_FOUND = Errors.GROUP_ID_NOT_FOUND.code();

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        ApiKeys api = request.api();
        short version = request.version();
        ClientUpstream upstream = session.upstream();
        // Kafka 4.0 has early API versions that later brokers, and so Muster, cannot read.
        if (!PinnedVersions.isSupported(api, version) || version > upstream.maxVersion(api)) {
            return Route.Forward.UNREAD;
        }
        if (api == ApiKeys.SHARE_GROUP_DESCRIBE) {
            return Route.Forward.rewritten(new Description(coordinator, version));
        }
        String groupId = groupId(request);
        if (!coordinator.owns(groupId)) {
            return Route.Forward.UNREAD;
        }
        ApiMessage asked = request.body(ApiMessage.class);
        return Route.Answer.of(BrokerGroupLookup.isAbsent(groupId, upstream)
                .thenCompose(absent -> absent
                        ? CompletableFuture.completedFuture(refusal(api, groupId))
                        : upstream.call(api, version, asked)));
    }

    private static String groupId(KafkaRequest request) throws MalformedRequestException {
        return switch (request.api()) {
            case ALTER_SHARE_GROUP_OFFSETS ->
                request.fieldsBefore("topics", AlterShareGroupOffsetsRequestData.class)
                        .groupId();
            case DELETE_SHARE_GROUP_OFFSETS ->
                request.fieldsBefore("topics", DeleteShareGroupOffsetsRequestData.class)
                        .groupId();
            default ->
                request.fieldsBefore("subscribed_topic_names", ShareGroupHeartbeatRequestData.class)
                        .groupId();
        };
    }

    private static ApiMessage refusal(ApiKeys api, String groupId) {
        String message = otherType(groupId);
        return switch (api) {
            case ALTER_SHARE_GROUP_OFFSETS ->
                new AlterShareGroupOffsetsResponseData().setErrorCode(NOT_FOUND).setErrorMessage(message);
            case DELETE_SHARE_GROUP_OFFSETS ->
                new DeleteShareGroupOffsetsResponseData()
                        .setErrorCode(NOT_FOUND)
                        .setErrorMessage(message);
            default ->
                new ShareGroupHeartbeatResponseData().setErrorCode(NOT_FOUND).setErrorMessage(message);
        };
    }

    private static String otherType(String groupId) {
        return "Group " + groupId + " is not a share group.";
    }

    /** Corrects only a message, which is not worth decoding a large response. */
    private record Description(Coordinator coordinator, short version) implements Route.ResponseRewrite {
        private static final int MAX_BYTES = 64 * 1024;

        @Override
        public boolean appliesTo(ByteBuffer[] frame) {
            return Arrays.stream(frame).mapToInt(ByteBuffer::remaining).sum() <= MAX_BYTES;
        }

        @Override
        public Optional<ApiMessage> rewrite(ByteBuffer body) {
            ShareGroupDescribeResponseData answer = (ShareGroupDescribeResponseData)
                    KafkaFrames.readResponse(body, ApiKeys.SHARE_GROUP_DESCRIBE, version);
            answer.groups().stream()
                    .filter(group -> group.errorCode() == NOT_FOUND && coordinator.owns(group.groupId()))
                    .forEach(group -> group.setErrorMessage(otherType(group.groupId())));
            return Optional.of(answer);
        }
    }
}
