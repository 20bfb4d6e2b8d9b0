package io.muster.gateway.broker.metadata;

import io.muster.core.collection.Partitions;
import io.muster.core.message.StreamsCommand.PartitionEnd;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.OffsetReader;
import io.muster.gateway.broker.OffsetReader.Failure;
import io.muster.gateway.broker.OffsetReader.LogOffsets;
import io.muster.gateway.broker.OffsetReader.Result;
import io.muster.gateway.broker.OffsetReader.Search;
import io.muster.gateway.upstream.PartitionEnds;
import io.muster.session.BatchedOffsets;
import io.muster.session.BrokerOffsets;
import io.muster.support.Futures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the sampler, the admin calls and the assignor from an {@link OffsetReader}. Each has an instance, so that none delays another. */
public final class GroupOffsets implements BrokerOffsets, BatchedOffsets, PartitionEnds {
    private static final Logger LOG = LoggerFactory.getLogger(GroupOffsets.class);
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final int SAMPLER_TIMEOUT_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 1_000;

    /** Short, because a broker that is down delays every batch of a round by this. */
    private static final long SAMPLER_RETRY_MILLIS = 250;

    private final BrokerClient client;
    private final OffsetReader reader;
    private final long retryMillis;
    private final BacklogReader backlogs;

    public GroupOffsets(BrokerClient client) {
        this(client, TIMEOUT_MILLIS, RETRY_MILLIS);
    }

    private GroupOffsets(BrokerClient client, int timeoutMillis, long retryMillis) {
        this.client = client;
        this.reader = new OffsetReader(client, client.brokers(), timeoutMillis);
        this.retryMillis = retryMillis;
        this.backlogs = new BacklogReader(client, this);
    }

    public static BatchedOffsets forSampler(BrokerClient client) {
        return new GroupOffsets(client, SAMPLER_TIMEOUT_MILLIS, SAMPLER_RETRY_MILLIS);
    }

    @Override
    public CompletableFuture<Reading> read(String groupId, Wanted wanted) {
        return Objects.requireNonNull(readAll(Map.of(groupId, wanted)).get(groupId));
    }

    @Override
    public CompletableFuture<List<PartitionEnd>> read(Partitions<String> partitions) {
        return reader.ends(listOf(partitions), retryMillis)
                .thenApply(ends -> {
                    ends.failures().values().stream()
                            .filter(failure -> failure.error() == Errors.NETWORK_EXCEPTION)
                            .distinct()
                            .forEach(failure -> LOG.atWarn()
                                    .addKeyValue("reason", failure.message())
                                    .log("ends of changelogs cannot be read"));
                    return ends.values().entrySet().stream()
                            .map(end -> new PartitionEnd(
                                    end.getKey().topic(), end.getKey().partition(), end.getValue()))
                            .toList();
                })
                .exceptionally(stopping -> List.of());
    }

    @Override
    public Map<String, CompletableFuture<Reading>> readAll(Map<String, Wanted> wanted) {
        CompletableFuture<Map<String, CompletableFuture<Reading>>> all =
                client.submit(() -> CompletableFuture.completedFuture(readTogether(wanted)));
        return wanted.keySet().stream()
                .collect(Collectors.toMap(
                        groupId -> groupId,
                        groupId -> all.thenCompose(readings -> Objects.requireNonNull(readings.get(groupId)))));
    }

    @Override
    public CompletableFuture<Map<Position, Long>> countLeadingGaps(Set<Position> positions) {
        return backlogs.countLeadingGaps(positions);
    }

    /** The logs are read after the commits, so that no commit is ahead of its end, and once however many groups read them. */
    private Map<String, CompletableFuture<Reading>> readTogether(Map<String, Wanted> wanted) {
        CompletableFuture<Map<String, Integer>> sizes = reader.partitionCounts(wanted.values().stream()
                .flatMap(each -> each.topics().stream())
                .distinct()
                .toList());
        Map<String, CompletableFuture<Commits>> groups = new HashMap<>();
        wanted.forEach((groupId, some) -> groups.put(
                groupId,
                reader.committed(groupId, retryMillis)
                        .thenCombine(sizes, (read, counts) -> Commits.of(read.values(), some, counts))));
        CompletableFuture<Result<LogOffsets>> logs = Futures.all(groups.values().stream()
                        .map(group -> group.thenApply(Commits::partitions).exceptionally(failure -> List.of()))
                        .toList())
                .thenCompose(byGroup -> {
                    Set<TopicPartition> union = new HashSet<>();
                    byGroup.forEach(union::addAll);
                    return reader.logs(union, Search.NONE, retryMillis);
                });
        Map<Set<TopicPartition>, CompletableFuture<Result<LogOffsets>>> confirmations = new ConcurrentHashMap<>();
        return groups.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        group -> group.getValue()
                                .thenCompose(
                                        commits -> logs.thenCompose(read -> reading(commits, read, confirmations)))));
    }

    /** Sends no request unless a commit lies beyond its end. Groups that have such commits in the same partitions share the confirmation. */
    private CompletableFuture<Reading> reading(
            Commits commits,
            Result<LogOffsets> unconfirmed,
            Map<Set<TopicPartition>, CompletableFuture<Result<LogOffsets>>> confirmations) {
        return confirmations
                .computeIfAbsent(
                        new HashSet<>(OffsetReader.beyondEnd(commits.offsets(), unconfirmed)),
                        _ -> reader.confirmed(commits.offsets(), unconfirmed, Search.NONE, retryMillis))
                .thenCompose(logs -> reader.divergences(commits.offsets(), logs)
                        .thenApply(divergences -> commits.with(logs, divergences.values())));
    }

    private static List<TopicPartition> listOf(Partitions<String> partitions) {
        List<TopicPartition> all = new ArrayList<>();
        partitions.forEach((topic, number) -> all.add(new TopicPartition(topic, number)));
        return all;
    }

    /** @param partitions those that are wanted or have a committed offset, in order */
    private record Commits(
            Map<TopicPartition, OffsetAndMetadata> offsets,
            List<TopicPartition> partitions,
            List<String> missingTopics) {
        static Commits of(Map<TopicPartition, OffsetAndMetadata> offsets, Wanted wanted, Map<String, Integer> counts) {
            List<TopicPartition> all = listOf(wanted.partitions());
            all.addAll(offsets.keySet());
            wanted.topics()
                    .forEach(topic -> IntStream.range(0, counts.getOrDefault(topic, 0))
                            .forEach(number -> all.add(new TopicPartition(topic, number))));
            return new Commits(
                    offsets,
                    all.stream()
                            .distinct()
                            .sorted(Comparator.comparing(TopicPartition::topic)
                                    .thenComparingInt(TopicPartition::partition))
                            .toList(),
                    wanted.topics().stream()
                            .filter(topic -> counts.getOrDefault(topic, 1) == 0
                                    && !wanted.partitions().byKey().containsKey(topic))
                            .sorted()
                            .toList());
        }

        Reading with(Result<LogOffsets> logs, Map<TopicPartition, Long> divergences) {
            return new Reading(
                    partitions.stream()
                            .map(partition -> position(partition, logs, divergences.get(partition)))
                            .toList(),
                    partitions.stream()
                            .flatMap(each -> Stream.ofNullable(logs.failures().get(each)))
                            .findFirst()
                            .map(Failure::message),
                    missingTopics,
                    offsets.values().stream()
                            .anyMatch(commit -> commit.leaderEpoch().isPresent()));
        }

        private Position position(TopicPartition partition, Result<LogOffsets> logs, @Nullable Long divergence) {
            OffsetAndMetadata commit = offsets.get(partition);
            OptionalLong committed = commit == null ? OptionalLong.empty() : OptionalLong.of(commit.offset());
            LogOffsets log = logs.values().get(partition);
            return log == null
                    ? new Position(partition.topic(), partition.partition(), committed, OptionalLong.empty())
                    : new Position(
                            partition.topic(),
                            partition.partition(),
                            committed,
                            OptionalLong.of(log.start()),
                            OptionalLong.of(log.lastStable()),
                            OptionalLong.of(log.end()),
                            divergence == null ? OptionalLong.empty() : OptionalLong.of(divergence));
        }
    }
}
