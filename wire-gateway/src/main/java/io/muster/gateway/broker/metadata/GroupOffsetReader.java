package io.muster.gateway.broker.metadata;

import io.muster.core.collection.Partitions;
import io.muster.core.message.StreamsCommand.PartitionEnd;
import io.muster.gateway.broker.BrokerSession;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.broker.SessionPool;
import io.muster.gateway.broker.UpstreamException;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.session.BrokerOffsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.OffsetFetchRequest;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.jspecify.annotations.Nullable;

/** Reads a group's committed offsets and the ends of its partitions, as Muster's own principal. It connects only when it is asked. */
public final class GroupOffsetReader implements BrokerOffsets, AutoCloseable {
    private static final int CONNECTIONS = 2;
    private static final int TIMEOUT_MILLIS = 3_000;

    /** A request that has queued for this long is dropped, so that requests do not pile up while the brokers are silent. */
    private static final long QUEUE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final KnownBrokers brokers;
    private final SessionPool sessions;

    public GroupOffsetReader(UpstreamConfig config, KnownBrokers brokers) {
        this.brokers = brokers;
        this.sessions = new SessionPool(config, "lag", CONNECTIONS);
    }

    @Override
    public CompletableFuture<Reading> read(String groupId, Partitions<String> assigned) {
        CompletableFuture<Reading> answer = new CompletableFuture<>();
        long begin = System.nanoTime();
        try {
            sessions.execute(
                    session -> {
                        try {
                            requireTimely(begin);
                            answer.complete(read(session, committed(session, groupId), assigned));
                        } catch (UpstreamException e) {
                            answer.completeExceptionally(e);
                        }
                    },
                    answer::completeExceptionally);
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(new UpstreamException("the node is stopping"));
        }
        return answer;
    }

    @Override
    public void close() {
        sessions.close();
    }

    private static void requireTimely(long begin) throws UpstreamException {
        if (System.nanoTime() - begin > QUEUE_NANOS) {
            throw new UpstreamException("the brokers have not yet answered earlier requests");
        }
    }

    /** The ends are read after the commits, so that no commit is ahead of its end. */
    private Reading read(BrokerSession session, Map<TopicPartition, Long> committed, Partitions<String> assigned) {
        Map<String, List<Integer>> byTopic = new HashMap<>();
        committed
                .keySet()
                .forEach(key -> byTopic.computeIfAbsent(key.topic(), topic -> new ArrayList<>())
                        .add(key.partition()));
        Partitions<String> all = assigned.plus(Partitions.copyOf(byTopic));
        List<String> failures = new ArrayList<>();
        Map<TopicPartition, Long> ends = new HashMap<>();
        if (!all.isEmpty()) {
            for (PartitionEnd end : EndOffsetReader.ends(brokers, session, all, System.nanoTime(), failures::add)) {
                ends.put(new TopicPartition(end.topic(), end.partition()), end.offset());
            }
        }
        if (ends.size() < all.size()) {
            failures.add("a partition has no leader, or its topic is gone, or Muster may not describe it");
        }
        List<Position> positions = new ArrayList<>();
        all.forEach((topic, number) -> {
            TopicPartition key = new TopicPartition(topic, number);
            positions.add(new Position(topic, number, optional(committed.get(key)), optional(ends.get(key))));
        });
        return new Reading(positions, failures.stream().findFirst());
    }

    private static OptionalLong optional(@Nullable Long offset) {
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    private Map<TopicPartition, Long> committed(BrokerSession session, String groupId) throws UpstreamException {
        OffsetFetchRequestData allTopics = new OffsetFetchRequestData()
                .setGroups(List.of(
                        new OffsetFetchRequestGroup().setGroupId(groupId).setTopics(null)));
        OffsetFetchResponseGroup group = ((OffsetFetchResponse) session.call(
                        coordinator(session, groupId),
                        OffsetFetchRequest.Builder.forTopicNames(allTopics, false),
                        TIMEOUT_MILLIS))
                .group(groupId);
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
    private Node coordinator(BrokerSession session, String groupId) throws UpstreamException {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData()
                .setKeyType(CoordinatorType.GROUP.id())
                .setCoordinatorKeys(List.of(groupId));
        Coordinator found = brokers.askUntil(
                brokers.candidates(),
                broker -> ((FindCoordinatorResponse) session.call(
                                broker, new FindCoordinatorRequest.Builder(request.duplicate()), TIMEOUT_MILLIS))
                        .coordinators()
                        .get(0),
                answer -> answer.errorCode() != Errors.COORDINATOR_NOT_AVAILABLE.code());
        requireNoError(found.errorCode());
        return new Node(found.nodeId(), found.host(), found.port());
    }

    private static void requireNoError(short code) throws UpstreamException {
        if (code != Errors.NONE.code()) {
            throw new UpstreamException(
                    "the broker answers " + Errors.forCode(code).name());
        }
    }
}
