package io.muster.gateway.broker.metadata;

import io.muster.core.collection.Partitions;
import io.muster.gateway.broker.BatchedQuery;
import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.CoordinatorLookup;
import io.muster.session.BatchedOffsets;
import io.muster.session.BrokerOffsets.Position;
import io.muster.session.BrokerOffsets.Reading;
import io.muster.support.Futures;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;

/**
 * Reads the offsets of many groups as Muster's own principal, on connections of its own. A batch costs one FindCoordinator, one Metadata
 * per 250 topics, and at each broker one OffsetFetch and one ListOffsets, which names a partition once however many groups read it.
 */
public final class BatchedOffsetReader implements BatchedOffsets {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final long MAX_QUEUED_MILLIS = 5_000;
    private static final int GROUPS_PER_REQUEST = 250;

    private final BrokerClient client;
    private final BrokerCalls calls;
    private final CoordinatorLookup coordinators;
    private final BacklogReader backlogs;

    /** Confined to the client's thread. */
    private final Map<Node, BatchedQuery<OffsetFetchResponseGroup>> fetches = new HashMap<>();

    public BatchedOffsetReader(BrokerClient client) {
        this.client = client;
        this.calls = new BrokerCalls(client, TIMEOUT_MILLIS, MAX_QUEUED_MILLIS);
        this.coordinators = new CoordinatorLookup(client, client.brokers());
        this.backlogs = new BacklogReader(client);
    }

    @Override
    public Map<String, CompletableFuture<Reading>> readAll(Map<String, Partitions<String>> assigned) {
        if (assigned.isEmpty()) {
            return Map.of();
        }
        CompletableFuture<Map<String, CompletableFuture<Reading>>> all = client.submit(() -> read(assigned));
        return assigned.keySet().stream()
                .collect(Collectors.toMap(
                        groupId -> groupId,
                        groupId -> all.thenCompose(readings -> Objects.requireNonNull(readings.get(groupId)))));
    }

    @Override
    public CompletableFuture<Map<Position, Boolean>> areDrained(Set<Position> positions) {
        return backlogs.areDrained(positions);
    }

    /** The ends are read after the commits, so that no commit is ahead of its end. */
    private CompletableFuture<Map<String, CompletableFuture<Reading>>> read(Map<String, Partitions<String>> assigned) {
        Map<String, CompletableFuture<GroupOffsets>> groups = new HashMap<>();
        assigned.forEach((groupId, partitions) ->
                groups.put(groupId, committed(groupId).thenApply(offsets -> GroupOffsets.of(offsets, partitions))));
        return Futures.all(groups.values().stream()
                        .map(group -> group.thenApply(GroupOffsets::partitions)
                                .exceptionally(failure -> Partitions.<String>none()))
                        .toList())
                .thenCompose(wanted -> GroupOffsets.Ends.read(calls, union(wanted)))
                .thenApply(ends -> groups.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, group -> group.getValue().thenApply(read -> read.with(ends)))));
    }

    private static Partitions<String> union(List<Partitions<String>> parts) {
        Map<String, Set<Integer>> all = new HashMap<>();
        parts.forEach(part -> part.byKey()
                .forEach((topic, numbers) ->
                        all.computeIfAbsent(topic, added -> new HashSet<>()).addAll(numbers)));
        return Partitions.copyOf(all);
    }

    /** Remembers no coordinator, since nothing says when a group is gone. */
    private CompletableFuture<Map<TopicPartition, Long>> committed(String groupId) {
        return coordinators
                .find(groupId)
                .thenCompose(coordinator -> {
                    coordinators.forget(groupId);
                    return fetches.computeIfAbsent(coordinator, this::queryAt).ask(groupId);
                })
                .thenApply(GroupOffsetReader::offsetsOf);
    }

    private BatchedQuery<OffsetFetchResponseGroup> queryAt(Node coordinator) {
        return new BatchedQuery<>(client, GROUPS_PER_REQUEST, groupIds -> {
            OffsetFetchRequestData allTopics = new OffsetFetchRequestData()
                    .setGroups(groupIds.stream()
                            .map(id ->
                                    new OffsetFetchRequestGroup().setGroupId(id).setTopics(null))
                            .toList());
            return calls.call(
                            coordinator,
                            OffsetFetchRequest.Builder.forTopicNames(allTopics, false),
                            OffsetFetchResponse.class)
                    .thenApply(response -> groupIds.stream().collect(Collectors.toMap(id -> id, response::group)));
        });
    }
}
