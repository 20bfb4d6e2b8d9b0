package io.muster.gateway.broker.claim;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.collection.Partitions;
import io.muster.core.message.ClaimOperation;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.value.OffsetMove;
import io.muster.core.value.PartitionOffsets;
import io.muster.core.value.PartitionScope;
import io.muster.gateway.broker.BrokerNetwork;
import io.muster.gateway.broker.ConnectionPool;
import io.muster.gateway.broker.UpstreamException;
import io.muster.support.Futures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;

/**
 * Reads and sets offsets for a seek, as Muster's own principal. It has connections of its own, so that a slow partition leader delays no
 * fence. Confined to the network's thread.
 */
final class SeekRequests {
    private static final int CONNECTIONS_PER_BROKER = 2;

    private final BrokerNetwork network;
    private final Map<Node, ConnectionPool> pools = new HashMap<>();

    SeekRequests(BrokerNetwork network) {
        this.network = network;
    }

    /** The ends are read after the commits, and the time after the ends, so that a record that arrives in between is not skipped. */
    CompletableFuture<ClaimOutcome> read(Node coordinator, String groupId, ClaimOperation.ReadOffsets read) {
        return resolve(coordinator, groupId, read.scope())
                .thenCompose(scope -> pool(coordinator)
                        .call(SeekPartitions.metadataRequest(scope), ConnectionPool.TIMEOUT_MILLIS)
                        .thenApply(metadata -> SeekPartitions.of((MetadataResponse) metadata, scope)))
                .thenCompose(partitions -> fetch(coordinator, groupId, partitions.all(), read.requireStable())
                        .thenCompose(committed -> withRanges(partitions, committed, read.timestampMillis())))
                .exceptionallyCompose(SeekRefusal::toOutcome);
    }

    private CompletableFuture<PartitionScope> resolve(Node coordinator, String groupId, PartitionScope scope) {
        if (!scope.all()) {
            return completedFuture(scope);
        }
        return fetch(
                        coordinator,
                        new OffsetFetchRequestGroup().setGroupId(groupId).setTopics(null),
                        false)
                .thenApply(committed -> {
                    if (committed.isEmpty()) {
                        throw new SeekRefusal("The group has neither topics nor committed offsets. Name a topic.");
                    }
                    SortedSet<String> topics = new TreeSet<>();
                    committed.keySet().forEach(partition -> topics.add(partition.topic()));
                    return new PartitionScope(false, topics, Partitions.none());
                });
    }

    private CompletableFuture<ClaimOutcome> withRanges(
            SeekPartitions partitions, Map<TopicPartition, OffsetFetchResponsePartitions> committed, long timeMillis) {
        CompletableFuture<Map<TopicPartition, Long>> earliest = list(partitions, ListOffsetsRequest.EARLIEST_TIMESTAMP);
        CompletableFuture<Map<TopicPartition, Long>> ends =
                earliest.thenCompose(done -> list(partitions, ListOffsetsRequest.LATEST_TIMESTAMP));
        return ends.thenCompose(done -> timeMillis == PartitionOffsets.NONE
                        ? completedFuture(Map.<TopicPartition, Long>of())
                        : list(partitions, timeMillis))
                .thenApply(atTime -> new ClaimOutcome.OffsetsRead(partitions.all().stream()
                        .map(partition -> new PartitionOffsets(
                                partition.topic(),
                                partition.partition(),
                                required(committed, partition).committedOffset(),
                                required(earliest.join(), partition),
                                required(ends.join(), partition),
                                atTime.getOrDefault(partition, PartitionOffsets.NONE)))
                        .toList()));
    }

    private static <T> T required(Map<TopicPartition, T> answers, TopicPartition partition) {
        T answer = answers.get(partition);
        if (answer == null) {
            throw unavailable("the brokers said nothing of " + partition);
        }
        return answer;
    }

    private CompletableFuture<Map<TopicPartition, Long>> list(SeekPartitions partitions, long timestamp) {
        return Futures.all(partitions.byLeader().entrySet().stream()
                        .map(led -> pool(led.getKey())
                                .call(listRequest(led.getValue(), timestamp), ConnectionPool.TIMEOUT_MILLIS))
                        .toList())
                .thenApply(responses -> {
                    Map<TopicPartition, Long> offsets = new HashMap<>();
                    responses.forEach(response -> addOffsets((ListOffsetsResponse) response, timestamp, offsets));
                    return offsets;
                });
    }

    private static ListOffsetsRequest.Builder listRequest(List<TopicPartition> partitions, long timestamp) {
        List<ListOffsetsTopic> topics = new ArrayList<>();
        numbersByTopic(partitions)
                .forEach((topic, numbers) -> topics.add(new ListOffsetsTopic()
                        .setName(topic)
                        .setPartitions(numbers.stream()
                                .map(number -> new ListOffsetsPartition()
                                        .setPartitionIndex(number)
                                        .setTimestamp(timestamp))
                                .toList())));
        return ListOffsetsRequest.Builder.forConsumer(true, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(topics)
                .setTimeoutMs(ConnectionPool.TIMEOUT_MILLIS);
    }

    /** Only a search by time may find nothing. */
    private static void addOffsets(ListOffsetsResponse response, long timestamp, Map<TopicPartition, Long> offsets) {
        response.topics()
                .forEach(topic -> topic.partitions().forEach(each -> {
                    TopicPartition partition = new TopicPartition(topic.name(), each.partitionIndex());
                    requireNoError(each.errorCode(), partition);
                    if (each.offset() >= 0 || timestamp >= 0) {
                        offsets.put(partition, each.offset());
                    }
                }));
    }

    /** Commits with the claim's identity, so that a fence stops it like any other commit. */
    CompletableFuture<ClaimOutcome> set(Node coordinator, ClaimTask task, ClaimOperation.SetOffsets set) {
        List<TopicPartition> partitions = set.moves().stream()
                .map(move -> new TopicPartition(move.topic(), move.partition()))
                .toList();
        CompletableFuture<Map<TopicPartition, OffsetFetchResponsePartitions>> kept =
                set.keepsMetadata() ? fetch(coordinator, task.groupId(), partitions, false) : completedFuture(Map.of());
        return kept.thenCompose(committed -> pool(coordinator).use(connection -> {
                    if (!task.begin()) {
                        throw unavailable("the operation was given up");
                    }
                    return connection.call(
                            commitRequest(task.groupId(), set, committed), ConnectionPool.TIMEOUT_MILLIS);
                }))
                .thenApply(response -> outcomeOf((OffsetCommitResponse) response))
                .exceptionallyCompose(SeekRefusal::toOutcome);
    }

    /** It names no leader epoch, because that of the old offset would make a consumer suspect a truncated log. */
    private static OffsetCommitRequest.Builder commitRequest(
            String groupId, ClaimOperation.SetOffsets set, Map<TopicPartition, OffsetFetchResponsePartitions> kept) {
        Map<String, OffsetCommitRequestTopic> topics = new TreeMap<>();
        for (OffsetMove move : set.moves()) {
            OffsetFetchResponsePartitions old = kept.get(new TopicPartition(move.topic(), move.partition()));
            topics.computeIfAbsent(move.topic(), name -> new OffsetCommitRequestTopic().setName(name))
                    .partitions()
                    .add(new OffsetCommitRequestPartition()
                            .setPartitionIndex(move.partition())
                            .setCommittedOffset(move.to())
                            .setCommittedMetadata(old == null || old.metadata() == null ? "" : old.metadata()));
        }
        return OffsetCommitRequest.Builder.forTopicNames(new OffsetCommitRequestData()
                .setGroupId(groupId)
                .setMemberId(set.identity().memberId())
                .setGenerationIdOrMemberEpoch(set.identity().generation())
                .setTopics(new ArrayList<>(topics.values())));
    }

    private static ClaimOutcome outcomeOf(OffsetCommitResponse response) {
        for (OffsetCommitResponseTopic topic : response.data().topics()) {
            for (OffsetCommitResponsePartition each : topic.partitions()) {
                requireNoError(each.errorCode(), new TopicPartition(topic.name(), each.partitionIndex()));
            }
        }
        return new ClaimOutcome.OffsetsSet();
    }

    private CompletableFuture<Map<TopicPartition, OffsetFetchResponsePartitions>> fetch(
            Node coordinator, String groupId, List<TopicPartition> partitions, boolean requireStable) {
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup().setGroupId(groupId);
        numbersByTopic(partitions)
                .forEach((topic, numbers) -> group.topics()
                        .add(new OffsetFetchRequestTopics().setName(topic).setPartitionIndexes(numbers)));
        return fetch(coordinator, group, requireStable);
    }

    private CompletableFuture<Map<TopicPartition, OffsetFetchResponsePartitions>> fetch(
            Node coordinator, OffsetFetchRequestGroup group, boolean requireStable) {
        OffsetFetchRequestData request =
                new OffsetFetchRequestData().setRequireStable(requireStable).setGroups(List.of(group));
        return pool(coordinator)
                .call(OffsetFetchRequest.Builder.forTopicNames(request, false), ConnectionPool.TIMEOUT_MILLIS)
                .thenApply(response -> byPartition(((OffsetFetchResponse) response).group(group.groupId())));
    }

    private static Map<TopicPartition, OffsetFetchResponsePartitions> byPartition(OffsetFetchResponseGroup group) {
        if (group.errorCode() != Errors.NONE.code()) {
            throw unavailable("the group's offsets cannot be read ("
                    + Errors.forCode(group.errorCode()).name() + ")");
        }
        Map<TopicPartition, OffsetFetchResponsePartitions> committed = new HashMap<>();
        group.topics()
                .forEach(topic -> topic.partitions().forEach(each -> {
                    TopicPartition partition = new TopicPartition(topic.name(), each.partitionIndex());
                    requireNoError(each.errorCode(), partition);
                    committed.put(partition, each);
                }));
        return committed;
    }

    /** An error that a repetition cannot overcome ends the seek. An outdated identity is not one: the next try follows a fence. */
    private static void requireNoError(short code, TopicPartition partition) {
        Errors error = Errors.forCode(code);
        switch (error) {
            case NONE -> {}
            case TOPIC_AUTHORIZATION_FAILED -> throw SeekRefusal.unauthorized(partition.topic());
            case UNKNOWN_TOPIC_OR_PARTITION,
                    INVALID_COMMIT_OFFSET_SIZE,
                    OFFSET_METADATA_TOO_LARGE,
                    UNSUPPORTED_FOR_MESSAGE_FORMAT ->
                throw new SeekRefusal("The brokers answered " + error.name() + " for " + partition + ".");
            case UNSTABLE_OFFSET_COMMIT -> throw unavailable("an open transaction has an offset of " + partition);
            default -> throw unavailable("the brokers answered " + error.name() + " for " + partition);
        }
    }

    private static CompletionException unavailable(String message) {
        return new CompletionException(new UpstreamException(message));
    }

    private static Map<String, List<Integer>> numbersByTopic(List<TopicPartition> partitions) {
        return partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic,
                        TreeMap::new,
                        Collectors.mapping(TopicPartition::partition, Collectors.toList())));
    }

    private ConnectionPool pool(Node broker) {
        return pools.computeIfAbsent(broker, added -> new ConnectionPool(network, added, CONNECTIONS_PER_BROKER));
    }
}
