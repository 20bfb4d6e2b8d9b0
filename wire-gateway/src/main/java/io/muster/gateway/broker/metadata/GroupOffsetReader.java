package io.muster.gateway.broker.metadata;

import io.muster.core.collection.Partitions;
import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.broker.UpstreamException;
import io.muster.session.BrokerOffsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;

/** Reads a group's committed offsets and the ends of its partitions, as Muster's own principal. */
public final class GroupOffsetReader implements BrokerOffsets {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final long MAX_QUEUED_MILLIS = 5_000;

    private final KnownBrokers brokers;
    private final BrokerCalls calls;

    public GroupOffsetReader(BrokerClient client) {
        this.brokers = client.brokers();
        this.calls = new BrokerCalls(client, TIMEOUT_MILLIS, MAX_QUEUED_MILLIS);
    }

    /** The ends are read after the commits, so that no commit is ahead of its end. */
    @Override
    public CompletableFuture<Reading> read(String groupId, Partitions<String> assigned) {
        return coordinator(groupId)
                .thenCompose(coordinator -> committed(coordinator, groupId))
                .thenApply(committed -> GroupOffsets.of(committed, assigned))
                .thenCompose(group ->
                        GroupOffsets.Ends.read(calls, group.partitions()).thenApply(group::with));
    }

    private CompletableFuture<Map<TopicPartition, Long>> committed(Node coordinator, String groupId) {
        OffsetFetchRequestData allTopics = new OffsetFetchRequestData()
                .setGroups(List.of(
                        new OffsetFetchRequestGroup().setGroupId(groupId).setTopics(null)));
        return calls.call(
                        coordinator,
                        OffsetFetchRequest.Builder.forTopicNames(allTopics, false),
                        OffsetFetchResponse.class)
                .thenApply(response -> offsetsOf(response.group(groupId)));
    }

    static Map<TopicPartition, Long> offsetsOf(OffsetFetchResponseGroup group) {
        requireNoError(group.errorCode());
        Map<TopicPartition, Long> committed = new HashMap<>();
        group.topics()
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> partition.committedOffset() >= 0)
                        .forEach(partition -> committed.put(
                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                partition.committedOffset())));
        return committed;
    }

    /** A broker that lags knows no coordinator. Other errors are the same at all brokers. */
    private CompletableFuture<Node> coordinator(String groupId) {
        return brokers.askUntil(
                        brokers.candidates(),
                        broker -> calls.findCoordinators(broker, List.of(groupId)),
                        found -> found.get(0).errorCode() != Errors.COORDINATOR_NOT_AVAILABLE.code())
                .thenApply(found -> {
                    requireNoError(found.get(0).errorCode());
                    return BrokerCalls.nodeOf(found.get(0));
                });
    }

    private static void requireNoError(short code) {
        if (code != Errors.NONE.code()) {
            throw new CompletionException(new UpstreamException(
                    "the broker answers " + Errors.forCode(code).name()));
        }
    }
}
