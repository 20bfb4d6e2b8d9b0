package io.muster.gateway.broker;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.collection.SafeCopies;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.gateway.upstream.UpstreamException;
import io.muster.support.Futures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;

/**
 * Reads the offsets of groups and of partitions' logs as Muster's own principal. Each instance has connections of its own. Thread-safe.
 *
 * <p>Every method retries what Kafka calls retriable, and starts no attempt later than {@code retryMillis} after the call.
 */
public final class OffsetReader {
    private static final long MAX_QUEUED_MILLIS = 8_000;
    private static final long FIRST_BACKOFF_MILLIS = 100;
    private static final long MAX_BACKOFF_MILLIS = 1_000;
    private static final int GROUPS_PER_REQUEST = 250;

    private static final Query START =
            new Query(ListOffsetsRequest.EARLIEST_TIMESTAMP, IsolationLevel.READ_UNCOMMITTED);
    private static final Query LAST_STABLE =
            new Query(ListOffsetsRequest.LATEST_TIMESTAMP, IsolationLevel.READ_COMMITTED);
    private static final Query END = new Query(ListOffsetsRequest.LATEST_TIMESTAMP, IsolationLevel.READ_UNCOMMITTED);

    private static final BinaryOperator<MetadataResponsePartition> NEWER =
            BinaryOperator.maxBy(Comparator.comparingInt(MetadataResponsePartition::leaderEpoch));

    private static final Set<Errors> NO_SUCH_TOPIC = Set.of(
            Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.INVALID_TOPIC_EXCEPTION, Errors.TOPIC_AUTHORIZATION_FAILED);

    private final BrokerNetwork network;
    private final KnownBrokers brokers;
    private final BrokerCalls calls;
    private final LeaderEpochs epochs;
    private final int requestTimeoutMillis;
    private final BatchedQuery<Coordinator> coordinators;

    /** Confined to the network's thread. */
    private final Map<Node, BatchedQuery<OffsetFetchResponseGroup>> fetches = new HashMap<>();

    /** A partition is in at most one of the two maps, which belong to the caller. */
    public record Result<T>(Map<TopicPartition, T> values, Map<TopicPartition, Failure> failures) {
        Result() {
            this(new LinkedHashMap<>(), new LinkedHashMap<>());
        }

        private List<TopicPartition> retriable() {
            return failures.entrySet().stream()
                    .filter(each -> each.getValue().retriable())
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    /** @param error NETWORK_EXCEPTION if no broker has answered */
    public record Failure(Errors error, String message, boolean retriable) {
        static Failure of(Errors error, TopicPartition partition) {
            return new Failure(
                    error,
                    "the brokers answered " + error.name() + " for " + partition,
                    error.exception() instanceof RetriableException);
        }

        static Failure of(Throwable failure, String prefix) {
            return new Failure(
                    Errors.NETWORK_EXCEPTION, prefix + Futures.unwrap(failure).getMessage(), isRetriable(failure));
        }
    }

    /**
     * The offsets are read in this order, so none exceeds the end, and a search by time misses no record before the end.
     *
     * @param leaderEpoch as the metadata has it; -1 if unknown
     * @param end the high watermark
     * @param atTime the first offset at or after the time, or {@link PartitionOffsets#NONE}
     */
    public record LogOffsets(Node leader, int leaderEpoch, long start, long lastStable, long end, long atTime) {}

    private interface ValueReader<T> {
        T read(Node leader, int leaderEpoch, List<Long> offsets);
    }

    /** @param timeoutMillis extends the request timeout, because a search by time may have to read remote storage */
    public record Search(long timeMillis, int timeoutMillis) {
        public static final Search NONE = new Search(PartitionOffsets.NONE, 0);
    }

    private record Query(long timestamp, IsolationLevel isolation, int minTimeoutMillis) {
        Query(long timestamp, IsolationLevel isolation) {
            this(timestamp, isolation, 0);
        }

        static Query of(Search search) {
            return new Query(search.timeMillis(), IsolationLevel.READ_UNCOMMITTED, search.timeoutMillis());
        }
    }

    public OffsetReader(BrokerNetwork network, KnownBrokers brokers, int requestTimeoutMillis) {
        this.network = network;
        this.brokers = brokers;
        this.calls = new BrokerCalls(network, brokers, requestTimeoutMillis, MAX_QUEUED_MILLIS);
        this.epochs = new LeaderEpochs(calls, brokers);
        this.requestTimeoutMillis = requestTimeoutMillis;
        this.coordinators = new BatchedQuery<>(network, GROUPS_PER_REQUEST, this::findCoordinators);
    }

    /** All commits of a group. Groups that are asked for together share requests. The group's error is an {@link UpstreamException}. */
    public CompletableFuture<Result<OffsetAndMetadata>> committed(String groupId, long retryMillis) {
        return atCoordinator(groupId, retryMillis, node -> fetchAll(node, groupId), OffsetReader::commitOf);
    }

    /**
     * The negative offsets that a group has stored, which the other methods leave out. Only a request for all of its offsets tells a
     * stored -1 from none.
     */
    public CompletableFuture<Result<Long>> negativeCommits(String groupId, long retryMillis) {
        return atCoordinator(
                groupId,
                retryMillis,
                node -> fetchAll(node, groupId),
                each -> Optional.of(each.committedOffset()).filter(offset -> offset < 0));
    }

    /** The same for some partitions. One without a commit has neither a value nor a failure. */
    public CompletableFuture<Result<OffsetAndMetadata>> committed(
            String groupId, Collection<TopicPartition> partitions, boolean requireStable, long retryMillis) {
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup().setGroupId(groupId);
        byTopic(partitions)
                .forEach((topic, numbers) -> group.topics()
                        .add(new OffsetFetchRequestTopics().setName(topic).setPartitionIndexes(numbers)));
        return atCoordinator(
                groupId,
                retryMillis,
                node -> fetch(node, List.of(group), requireStable).thenApply(response -> response.group(groupId)),
                OffsetReader::commitOf);
    }

    /**
     * Gives each partition a value or a failure. The values may come from a deposed leader, so they must be {@link #confirmed} before a
     * commit is judged by them.
     */
    public CompletableFuture<Result<LogOffsets>> logs(
            Collection<TopicPartition> partitions, Search search, long retryMillis) {
        return logListing(search, false).read(partitions, retryMillis);
    }

    /**
     * Reads those logs again that end before their commit, from the newest leader that any of their replicas knows. A broker that is cut
     * off from its controller goes on naming itself as the leader, and answers with its old end.
     *
     * @param logs read after the commits; not changed
     */
    public CompletableFuture<Result<LogOffsets>> confirmed(
            Map<TopicPartition, OffsetAndMetadata> commits, Result<LogOffsets> logs, Search search, long retryMillis) {
        List<TopicPartition> doubtful = beyondEnd(commits, logs);
        if (doubtful.isEmpty()) {
            return completedFuture(logs);
        }
        return logListing(search, true).read(doubtful, retryMillis).thenApply(again -> {
            Result<LogOffsets> all =
                    new Result<>(new LinkedHashMap<>(logs.values()), new LinkedHashMap<>(logs.failures()));
            doubtful.forEach(all.values()::remove);
            all.values().putAll(again.values());
            all.failures().putAll(again.failures());
            return all;
        });
    }

    /**
     * For the commits beyond the end, the first offset at which the log differs from what their consumer has read (KIP-320). A commit
     * without a leader epoch, or with one that the log has not reached, has neither a value nor a failure. Does not retry.
     *
     * @param logs {@link #confirmed} ones
     */
    public CompletableFuture<Result<Long>> divergences(
            Map<TopicPartition, OffsetAndMetadata> commits, Result<LogOffsets> logs) {
        return epochs.divergences(beyondEnd(commits, logs), commits, logs.values());
    }

    /** The partitions whose commit lies beyond the end of their log. */
    public static List<TopicPartition> beyondEnd(
            Map<TopicPartition, OffsetAndMetadata> commits, Result<LogOffsets> logs) {
        List<TopicPartition> beyond = new ArrayList<>();
        commits.forEach((partition, commit) -> {
            LogOffsets log = logs.values().get(partition);
            if (log != null && commit.offset() > log.end()) {
                beyond.add(partition);
            }
        });
        return beyond;
    }

    private Listing<LogOffsets> logListing(Search search, boolean needsNewestLeader) {
        boolean timed = search.timeMillis() != PartitionOffsets.NONE;
        List<Query> queries =
                timed ? List.of(START, LAST_STABLE, END, Query.of(search)) : List.of(START, LAST_STABLE, END);
        return new Listing<>(
                queries,
                needsNewestLeader,
                (leader, leaderEpoch, found) -> new LogOffsets(
                        leader,
                        leaderEpoch,
                        found.get(0),
                        found.get(1),
                        found.get(2),
                        timed ? found.get(3) : PartitionOffsets.NONE));
    }

    /** 0 for a topic that does not exist, or that Muster may not describe. Lacks those about which the brokers do not tell. Never fails. */
    public CompletableFuture<Map<String, Integer>> partitionCounts(List<String> topics) {
        if (topics.isEmpty()) {
            return completedFuture(Map.of());
        }
        return calls.metadataInParts(topics)
                .thenApply(responses -> responses.stream()
                        .flatMap(metadata -> metadata.data().topics().stream())
                        .filter(topic -> !topic.partitions().isEmpty()
                                || NO_SUCH_TOPIC.contains(Errors.forCode(topic.errorCode())))
                        .collect(Collectors.toMap(
                                topic -> topic.name(),
                                topic -> topic.partitions().size(),
                                Math::max)))
                .exceptionally(failure -> Map.of());
    }

    /** Like {@link #logs}, for the high watermarks alone. */
    public CompletableFuture<Result<Long>> ends(Collection<TopicPartition> partitions, long retryMillis) {
        return list(END, partitions, retryMillis);
    }

    /** Like {@link #logs}, for the search alone. */
    public CompletableFuture<Result<Long>> search(
            Collection<TopicPartition> partitions, Search search, long retryMillis) {
        return list(Query.of(search), partitions, retryMillis);
    }

    private CompletableFuture<Result<Long>> list(Query query, Collection<TopicPartition> partitions, long retryMillis) {
        return new Listing<>(List.of(query), false, (leader, leaderEpoch, found) -> found.get(0))
                .read(partitions, retryMillis);
    }

    private <T> CompletableFuture<Result<T>> retrying(
            long retryMillis, Supplier<CompletableFuture<Result<T>>> attempt) {
        long deadlineNanos = network.nanoTime() + TimeUnit.MILLISECONDS.toNanos(retryMillis);
        return network.submit(() -> retryUntil(deadlineNanos, FIRST_BACKOFF_MILLIS, attempt));
    }

    private <T> CompletableFuture<Result<T>> retryUntil(
            long deadlineNanos, long backoffMillis, Supplier<CompletableFuture<Result<T>>> attempt) {
        CompletableFuture<Result<T>> last = attempt.get();
        return last.handle((result, failure) ->
                        failure == null ? !result.retriable().isEmpty() : isRetriable(failure))
                .thenComposeAsync(
                        retriable -> {
                            if (!retriable
                                    || deadlineNanos - network.nanoTime()
                                            < TimeUnit.MILLISECONDS.toNanos(backoffMillis)) {
                                return last;
                            }
                            long nextMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS);
                            return network.after(backoffMillis)
                                    .thenCompose(due -> retryUntil(deadlineNanos, nextMillis, attempt));
                        },
                        network);
    }

    private static boolean isRetriable(Throwable failure) {
        return Futures.unwrap(failure) instanceof UpstreamException upstream
                && (upstream.getCause() instanceof RetriableException
                        || !(upstream.getCause() instanceof ApiException));
    }

    /** Remembers no coordinator, since nothing says when a group is gone. */
    private <T> CompletableFuture<Result<T>> atCoordinator(
            String groupId,
            long retryMillis,
            Function<Node, CompletableFuture<OffsetFetchResponseGroup>> fetch,
            Function<OffsetFetchResponsePartitions, Optional<T>> toValue) {
        return retrying(
                retryMillis,
                () -> coordinators
                        .ask(groupId)
                        .thenCompose(found -> {
                            requireNoError(found.errorCode());
                            return fetch.apply(BrokerCalls.nodeOf(found));
                        })
                        .thenApply(group -> resultOf(group, toValue)));
    }

    /** A broker that lags knows no coordinator. */
    private CompletableFuture<Map<String, Coordinator>> findCoordinators(List<String> groupIds) {
        return brokers.askUntil(
                        brokers.candidates(),
                        broker -> calls.findCoordinators(broker, groupIds),
                        found -> found.stream()
                                .anyMatch(one -> one.errorCode() != Errors.COORDINATOR_NOT_AVAILABLE.code()))
                .thenApply(found -> CoordinatorLookup.byGroup(found, groupIds));
    }

    private CompletableFuture<OffsetFetchResponseGroup> fetchAll(Node coordinator, String groupId) {
        return fetches.computeIfAbsent(coordinator, this::fetchesAt).ask(groupId);
    }

    private BatchedQuery<OffsetFetchResponseGroup> fetchesAt(Node coordinator) {
        return new BatchedQuery<>(network, GROUPS_PER_REQUEST, groupIds -> {
            List<OffsetFetchRequestGroup> groups = groupIds.stream()
                    .map(id -> new OffsetFetchRequestGroup().setGroupId(id).setTopics(null))
                    .toList();
            return fetch(coordinator, groups, false)
                    .thenApply(response -> groupIds.stream().collect(Collectors.toMap(id -> id, response::group)));
        });
    }

    private CompletableFuture<OffsetFetchResponse> fetch(
            Node coordinator, List<OffsetFetchRequestGroup> groups, boolean requireStable) {
        OffsetFetchRequestData request =
                new OffsetFetchRequestData().setRequireStable(requireStable).setGroups(groups);
        return calls.call(
                coordinator, OffsetFetchRequest.Builder.forTopicNames(request, false), OffsetFetchResponse.class);
    }

    private static Optional<OffsetAndMetadata> commitOf(OffsetFetchResponsePartitions fetched) {
        return fetched.committedOffset() < 0
                ? Optional.empty()
                : Optional.of(new OffsetAndMetadata(
                        fetched.committedOffset(), Optional.of(fetched.committedLeaderEpoch()), fetched.metadata()));
    }

    private static <T> Result<T> resultOf(
            OffsetFetchResponseGroup group, Function<OffsetFetchResponsePartitions, Optional<T>> toValue) {
        requireNoError(group.errorCode());
        Result<T> result = new Result<>();
        group.topics()
                .forEach(topic -> topic.partitions().forEach(each -> {
                    TopicPartition partition = new TopicPartition(topic.name(), each.partitionIndex());
                    if (each.errorCode() != Errors.NONE.code()) {
                        result.failures().put(partition, Failure.of(Errors.forCode(each.errorCode()), partition));
                    } else {
                        toValue.apply(each).ifPresent(value -> result.values().put(partition, value));
                    }
                }));
        return result;
    }

    private static void requireNoError(short code) {
        if (code != Errors.NONE.code()) {
            throw new CompletionException(UpstreamException.answered(Errors.forCode(code)));
        }
    }

    private static Map<String, List<Integer>> byTopic(Collection<TopicPartition> partitions) {
        return partitions.stream()
                .distinct()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic,
                        TreeMap::new,
                        Collectors.mapping(TopicPartition::partition, Collectors.toList())));
    }

    /** One call's ListOffsets requests. A retry asks only for the partitions that failed. Confined to the network's thread. */
    private final class Listing<T> {
        private final List<Query> queries;
        private final boolean needsNewestLeader;
        private final ValueReader<T> toValue;
        private final Result<T> result = new Result<>();
        private final Map<TopicPartition, MetadataResponsePartition> leaders = new HashMap<>();

        Listing(List<Query> queries, boolean needsNewestLeader, ValueReader<T> toValue) {
            this.queries = queries;
            this.needsNewestLeader = needsNewestLeader;
            this.toValue = toValue;
        }

        CompletableFuture<Result<T>> read(Collection<TopicPartition> partitions, long retryMillis) {
            return partitions.isEmpty()
                    ? completedFuture(result)
                    : retrying(
                            retryMillis, () -> attempt(result.failures().isEmpty() ? partitions : result.retriable()));
        }

        private CompletableFuture<Result<T>> attempt(Collection<TopicPartition> partitions) {
            partitions.forEach(result.failures()::remove);
            List<String> topics = List.copyOf(byTopic(partitions).keySet());
            return calls.metadataInParts(topics)
                    .thenCompose(metadata -> needsNewestLeader
                            ? epochs.withViewsOfReplicas(metadata, topics, SafeCopies.setOf(partitions))
                            : completedFuture(metadata))
                    .thenCompose(metadata -> Futures.all(byLeader(metadata, partitions).entrySet().stream()
                            .map(led -> listAt(led.getKey(), led.getValue()))
                            .toList()))
                    .handle((done, failure) -> failure == null ? result : fail(partitions, Failure.of(failure, "")));
        }

        private Result<T> fail(Collection<TopicPartition> partitions, Failure failure) {
            partitions.forEach(partition -> result.failures().put(partition, failure));
            return result;
        }

        /** Fails the partitions without a leader. A deleted topic is not retried, because it would delay every sample. */
        private Map<Node, List<TopicPartition>> byLeader(
                List<MetadataResponse> responses, Collection<TopicPartition> partitions) {
            Map<Integer, Node> nodes = new HashMap<>();
            Map<String, Errors> errors = new HashMap<>();
            leaders.clear();
            for (MetadataResponse metadata : responses) {
                nodes.putAll(metadata.brokersById());
                errors.putAll(metadata.errors());
                metadata.data()
                        .topics()
                        .forEach(topic -> topic.partitions()
                                .forEach(each -> leaders.merge(
                                        new TopicPartition(topic.name(), each.partitionIndex()), each, NEWER)));
            }
            Map<Node, List<TopicPartition>> byLeader = new TreeMap<>(Comparator.comparingInt(Node::id));
            for (TopicPartition partition : partitions) {
                MetadataResponsePartition known = leaders.get(partition);
                Node leader = known == null ? null : nodes.get(known.leaderId());
                Errors error = errors.getOrDefault(partition.topic(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
                if (leader != null) {
                    byLeader.computeIfAbsent(leader, added -> new ArrayList<>()).add(partition);
                } else if (known != null) {
                    result.failures()
                            .put(
                                    partition,
                                    new Failure(Errors.LEADER_NOT_AVAILABLE, partition + " has no leader", true));
                } else if (error == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                    result.failures().put(partition, new Failure(error, partition + " does not exist", false));
                } else {
                    result.failures().put(partition, Failure.of(error, partition));
                }
            }
            return byLeader;
        }

        private CompletableFuture<Result<T>> listAt(Node leader, List<TopicPartition> partitions) {
            Map<TopicPartition, List<Long>> found = new LinkedHashMap<>();
            partitions.forEach(partition -> found.put(partition, new ArrayList<>(queries.size())));
            return calls.use(leader, connection -> {
                        CompletableFuture<?> done = completedFuture(found);
                        for (Query query : queries) {
                            done = done.thenCompose(
                                            before -> connection.call(request(partitions, query), timeoutMillis(query)))
                                    .thenAccept(response -> add((ListOffsetsResponse) response, query, found));
                        }
                        return done.thenRun(
                                () -> found.forEach((partition, offsets) -> complete(leader, partition, offsets)));
                    })
                    .handle((done, failure) -> failure == null
                            ? result
                            : fail(partitions, Failure.of(failure, "broker " + leader.id() + ": ")));
        }

        private ListOffsetsRequest.Builder request(List<TopicPartition> partitions, Query query) {
            List<ListOffsetsTopic> topics = new ArrayList<>();
            byTopic(partitions)
                    .forEach((topic, numbers) -> topics.add(new ListOffsetsTopic()
                            .setName(topic)
                            .setPartitions(numbers.stream()
                                    .map(number -> new ListOffsetsPartition()
                                            .setPartitionIndex(number)
                                            .setCurrentLeaderEpoch(
                                                    needsNewestLeader
                                                            ? leaderEpoch(new TopicPartition(topic, number))
                                                            : ListOffsetsResponse.UNKNOWN_EPOCH)
                                            .setTimestamp(query.timestamp()))
                                    .toList())));
            return ListOffsetsRequest.Builder.forConsumer(true, query.isolation())
                    .setTargetTimes(topics)
                    .setTimeoutMs(timeoutMillis(query));
        }

        private int leaderEpoch(TopicPartition partition) {
            return Objects.requireNonNull(leaders.get(partition)).leaderEpoch();
        }

        private int timeoutMillis(Query query) {
            return Math.max(requestTimeoutMillis, query.minTimeoutMillis());
        }

        /** Only a search by time may find nothing. */
        private void add(ListOffsetsResponse response, Query query, Map<TopicPartition, List<Long>> found) {
            response.topics()
                    .forEach(topic -> topic.partitions().forEach(each -> {
                        TopicPartition partition = new TopicPartition(topic.name(), each.partitionIndex());
                        List<Long> offsets = found.get(partition);
                        if (offsets == null) {
                            return;
                        }
                        if (each.errorCode() != Errors.NONE.code()) {
                            result.failures().put(partition, Failure.of(Errors.forCode(each.errorCode()), partition));
                        } else if (each.offset() >= 0 || query.timestamp() >= 0) {
                            offsets.add(each.offset());
                        }
                    }));
        }

        private void complete(Node leader, TopicPartition partition, List<Long> offsets) {
            if (offsets.size() == queries.size()) {
                result.values().put(partition, toValue.read(leader, leaderEpoch(partition), offsets));
            } else {
                result.failures()
                        .putIfAbsent(
                                partition,
                                new Failure(
                                        Errors.OFFSET_NOT_AVAILABLE, "the brokers said nothing of " + partition, true));
            }
        }
    }
}
