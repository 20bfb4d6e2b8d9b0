package io.muster.gateway.kafka.offsets;

import io.muster.core.message.CommitCommand;
import io.muster.core.value.claim.TransactionalProducer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * TxnOffsetCommit. Without a member's fields it could not be fenced, so versions 0 to 2 go upstream as 3; it never crosses from 4 to
 * 5 or back, since version 5 adds the partition to the transaction by itself.
 */
final class TransactionalMessages extends CommitMessages {
    private static final short FIRST_WITH_TOPIC_IDS = 6;
    private static final short FIRST_THAT_ADDS_PARTITIONS = 5;
    private static final short FIRST_WITH_MEMBER = 3;

    private final TxnOffsetCommitRequestData original;

    TransactionalMessages(TxnOffsetCommitRequestData original, short version, short upstreamMaxVersion) {
        super(plain(original), version, upstreamMaxVersion);
        this.original = original;
    }

    /** Whether upstream has no version that can express the request. */
    boolean isUnsupportedUpstream() {
        return version() >= FIRST_THAT_ADDS_PARTITIONS && upstreamVersion() < FIRST_THAT_ADDS_PARTITIONS;
    }

    @Override
    String transactionalId() {
        return original.transactionalId();
    }

    @Override
    CommitCommand.Kind kind() {
        return CommitCommand.Kind.TRANSACTIONAL;
    }

    /**
     * From version 5, the end of each transaction raises the epoch (KIP-890), so the member's next transaction has the next epoch. A
     * successor's epoch is higher than that even if it has aborted this transaction.
     */
    @Override
    Optional<TransactionalProducer> acceptedProducer(OffsetCommitResponseData response) {
        boolean accepted = response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.errorCode() == Errors.NONE.code());
        boolean raisesEpoch = version() >= FIRST_THAT_ADDS_PARTITIONS;
        int epoch = original.producerEpoch();
        return accepted && !original.memberId().isEmpty()
                ? Optional.of(new TransactionalProducer(
                        original.memberId(),
                        original.transactionalId(),
                        original.producerId(),
                        raisesEpoch ? epoch + 1 : epoch,
                        raisesEpoch ? epoch : TransactionalProducer.NO_EPOCH))
                : Optional.empty();
    }

    /** A version that can name a member. */
    short versionUnderClaim() {
        return (short) Math.max(upstreamVersion(), FIRST_WITH_MEMBER);
    }

    @Override
    CompletableFuture<OffsetCommitResponseData> send(
            OffsetCommitRequestData changed, boolean underClaim, ClientUpstream upstream) {
        return upstream.call(
                        ApiKeys.TXN_OFFSET_COMMIT,
                        underClaim ? versionUnderClaim() : upstreamVersion(),
                        toUpstream(changed))
                .thenApply(TransactionalMessages::fromUpstream);
    }

    @Override
    short firstWithTopicIds() {
        return FIRST_WITH_TOPIC_IDS;
    }

    private static OffsetCommitRequestData plain(TxnOffsetCommitRequestData original) {
        return new OffsetCommitRequestData()
                .setGroupId(original.groupId())
                .setMemberId(original.memberId())
                .setGenerationIdOrMemberEpoch(original.generationIdOrMemberEpoch())
                .setGroupInstanceId(original.groupInstanceId())
                .setTopics(original.topics().stream()
                        .map(TransactionalMessages::plain)
                        .toList());
    }

    private static OffsetCommitRequestTopic plain(TxnOffsetCommitRequestTopic topic) {
        return new OffsetCommitRequestTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream()
                        .map(partition -> new OffsetCommitRequestPartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setCommittedOffset(partition.committedOffset())
                                .setCommittedLeaderEpoch(partition.committedLeaderEpoch())
                                .setCommittedMetadata(partition.committedMetadata()))
                        .toList());
    }

    private ApiMessage toUpstream(OffsetCommitRequestData changed) {
        return new TxnOffsetCommitRequestData()
                .setTransactionalId(original.transactionalId())
                .setProducerId(original.producerId())
                .setProducerEpoch(original.producerEpoch())
                .setGroupId(changed.groupId())
                .setMemberId(changed.memberId())
                .setGenerationIdOrMemberEpoch(changed.generationIdOrMemberEpoch())
                .setGroupInstanceId(changed.groupInstanceId())
                .setTopics(changed.topics().stream()
                        .map(TransactionalMessages::transactional)
                        .toList());
    }

    private static TxnOffsetCommitRequestTopic transactional(OffsetCommitRequestTopic topic) {
        return new TxnOffsetCommitRequestTopic()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream()
                        .map(partition -> new TxnOffsetCommitRequestPartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setCommittedOffset(partition.committedOffset())
                                .setCommittedLeaderEpoch(partition.committedLeaderEpoch())
                                .setCommittedMetadata(partition.committedMetadata()))
                        .toList());
    }

    static OffsetCommitResponseData fromUpstream(ApiMessage response) {
        TxnOffsetCommitResponseData transactional = (TxnOffsetCommitResponseData) response;
        OffsetCommitResponseData plain =
                new OffsetCommitResponseData().setThrottleTimeMs(transactional.throttleTimeMs());
        for (TxnOffsetCommitResponseTopic topic : transactional.topics()) {
            OffsetCommitResponseTopic same =
                    new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            topic.partitions()
                    .forEach(partition -> same.partitions()
                            .add(new OffsetCommitResponsePartition()
                                    .setPartitionIndex(partition.partitionIndex())
                                    .setErrorCode(partition.errorCode())));
            plain.topics().add(same);
        }
        return plain;
    }

    @Override
    ApiMessage toClient(OffsetCommitResponseData answer) {
        TxnOffsetCommitResponseData transactional =
                new TxnOffsetCommitResponseData().setThrottleTimeMs(answer.throttleTimeMs());
        for (OffsetCommitResponseTopic topic : answer.topics()) {
            TxnOffsetCommitResponseTopic same =
                    new TxnOffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            topic.partitions()
                    .forEach(partition -> same.partitions()
                            .add(new TxnOffsetCommitResponsePartition()
                                    .setPartitionIndex(partition.partitionIndex())
                                    .setErrorCode(partition.errorCode())));
            transactional.topics().add(same);
        }
        return transactional;
    }
}
