package io.muster.gateway.broker.metadata;

import io.muster.core.collection.Partitions;
import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.broker.UpstreamException;
import io.muster.session.BrokerOffsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.jspecify.annotations.Nullable;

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
                .thenCompose(committed -> withEnds(committed, assigned));
    }

    private CompletableFuture<Reading> withEnds(Map<TopicPartition, Long> committed, Partitions<String> assigned) {
        Map<String, List<Integer>> byTopic = committed.keySet().stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())));
        Partitions<String> all = assigned.plus(Partitions.copyOf(byTopic));
        if (all.isEmpty()) {
            return CompletableFuture.completedFuture(new Reading(List.of(), Optional.empty()));
        }
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        return EndOffsetReader.ends(calls, all, failures::add).thenApply(found -> {
            Map<TopicPartition, Long> ends = new HashMap<>();
            found.forEach(end -> ends.put(new TopicPartition(end.topic(), end.partition()), end.offset()));
            if (ends.size() < all.size()) {
                failures.add("a partition has no leader, or its topic is gone, or Muster may not describe it");
            }
            List<Position> positions = new ArrayList<>();
            all.forEach((topic, number) -> {
                TopicPartition key = new TopicPartition(topic, number);
                positions.add(new Position(topic, number, optional(committed.get(key)), optional(ends.get(key))));
            });
            return new Reading(positions, failures.stream().findFirst());
        });
    }

    private static OptionalLong optional(@Nullable Long offset) {
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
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

    private static Map<TopicPartition, Long> offsetsOf(OffsetFetchResponseGroup group) {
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
