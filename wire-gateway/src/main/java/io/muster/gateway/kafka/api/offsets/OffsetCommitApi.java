package io.muster.gateway.kafka.api.offsets;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.message.KafkaRequest;
import io.muster.gateway.kafka.order.OrderingKey;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** OffsetCommit. */
final class OffsetCommitApi extends CommitApi<OffsetCommitRequestData> {
    OffsetCommitApi(Coordinator coordinator) {
        super(coordinator, OrderingKey.Kind.COMMIT, OffsetCommitRequestData.class);
    }

    @Override
    String groupId(OffsetCommitRequestData commit) {
        return commit.groupId();
    }

    @Override
    boolean namesMember(OffsetCommitRequestData commit) {
        return true;
    }

    @Override
    CompletableFuture<ApiMessage> commit(
            ClientSession session, OffsetCommitRequestData commit, KafkaRequest request, boolean needsAdmission) {
        return session.offsets()
                .commit(commit, request.version(), request.deadlineNanos(), needsAdmission, request::isRefusedEarly);
    }

    @Override
    ApiMessage asRetriable(ApiMessage answer) {
        ((OffsetCommitResponseData) answer)
                .topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> partition.setErrorCode(asRetriable(partition.errorCode()))));
        return answer;
    }
}
