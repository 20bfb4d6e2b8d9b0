package io.muster.gateway.broker.metadata;

import io.muster.core.collection.Partitions;
import io.muster.core.message.StreamsCommand.PartitionEnd;
import io.muster.gateway.broker.BrokerSession;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.broker.SessionPool;
import io.muster.gateway.broker.UpstreamException;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.kafka.PartitionEnds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads end offsets from partition leaders, one request per group at a time. Partitions that fail or time out are omitted. */
public final class EndOffsetReader implements PartitionEnds, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EndOffsetReader.class);
    private static final int CONNECTIONS = 2;
    private static final int TIMEOUT_MILLIS = 3_000;

    /** The limit on queueing and on asking the brokers in turn. After it, the group no longer waits for the answer. */
    private static final long DEADLINE_NANOS = 8_000_000_000L;

    private final KnownBrokers brokers;
    private final SessionPool sessions;

    public EndOffsetReader(UpstreamConfig config, KnownBrokers brokers) {
        this.brokers = brokers;
        this.sessions = new SessionPool(config, "end-offsets", CONNECTIONS);
    }

    @Override
    public CompletableFuture<List<PartitionEnd>> read(Partitions<String> partitions) {
        CompletableFuture<List<PartitionEnd>> answer = new CompletableFuture<>();
        long begin = System.nanoTime();
        try {
            sessions.execute(
                    session -> answer.complete(ends(brokers, session, partitions, begin, EndOffsetReader::warn)),
                    failure -> {
                        LOG.atError().setCause(failure).log("ends of changelogs cannot be read");
                        answer.complete(List.of());
                    });
        } catch (RejectedExecutionException e) {
            LOG.debug("the gateway is stopping", e);
            answer.complete(List.of());
        }
        return answer;
    }

    private static void warn(String reason) {
        LOG.atWarn().addKeyValue("reason", reason).log("ends of changelogs cannot be read");
    }

    /**
     * Asks the leaders in turn.
     *
     * @param begin when the caller began to wait, by {@link System#nanoTime}
     * @param failures gets the reason of each request that failed
     */
    static List<PartitionEnd> ends(
            KnownBrokers brokers,
            BrokerSession session,
            Partitions<String> partitions,
            long begin,
            Consumer<String> failures) {
        MetadataResponse metadata;
        try {
            List<String> topics = new ArrayList<>(partitions.byKey().keySet());
            metadata = brokers.askAny(broker -> brokers.metadata(session, broker, topics, TIMEOUT_MILLIS));
        } catch (UpstreamException e) {
            failures.accept(String.valueOf(e.getMessage()));
            return List.of();
        }
        List<PartitionEnd> ends = new ArrayList<>();
        byLeader(metadata, partitions).forEach((leaderId, asked) -> {
            Node leader = metadata.brokersById().get(leaderId);
            try {
                if (leader != null && System.nanoTime() - begin <= DEADLINE_NANOS) {
                    readInto(ends, session, leader, asked);
                }
            } catch (UpstreamException e) {
                failures.accept("broker " + leaderId + ": " + e.getMessage());
            }
        });
        return ends;
    }

    private static void readInto(
            List<PartitionEnd> ends, BrokerSession session, Node leader, List<ListOffsetsTopic> asked)
            throws UpstreamException {
        ListOffsetsRequest.Builder request = ListOffsetsRequest.Builder.forConsumer(
                        false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(asked);
        readInto(ends, (ListOffsetsResponse) session.call(leader, request, TIMEOUT_MILLIS));
    }

    private static Map<Integer, List<ListOffsetsTopic>> byLeader(
            MetadataResponse metadata, Partitions<String> partitions) {
        Map<Integer, List<ListOffsetsTopic>> byLeader = new TreeMap<>();
        metadata.data()
                .topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    boolean led = topic.errorCode() == Errors.NONE.code() && partition.leaderId() >= 0;
                    if (led && partitions.contains(topic.name(), partition.partitionIndex())) {
                        ListOffsetsPartition asked = new ListOffsetsPartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP);
                        add(
                                byLeader.computeIfAbsent(partition.leaderId(), id -> new ArrayList<>()),
                                topic.name(),
                                asked);
                    }
                }));
        return byLeader;
    }

    /** Adds a partition; those of one topic come one after the other. */
    private static void add(List<ListOffsetsTopic> topics, String name, ListOffsetsPartition partition) {
        if (topics.isEmpty() || !topics.get(topics.size() - 1).name().equals(name)) {
            topics.add(new ListOffsetsTopic().setName(name));
        }
        topics.get(topics.size() - 1).partitions().add(partition);
    }

    private static void readInto(List<PartitionEnd> ends, ListOffsetsResponse response) {
        response.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    if (partition.errorCode() == Errors.NONE.code() && partition.offset() >= 0) {
                        ends.add(new PartitionEnd(topic.name(), partition.partitionIndex(), partition.offset()));
                    }
                }));
    }

    @Override
    public void close() {
        sessions.close();
    }
}
