package io.muster.gateway.broker.metadata;

import io.muster.core.collection.Partitions;
import io.muster.core.message.StreamsCommand.PartitionEnd;
import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.kafka.PartitionEnds;
import io.muster.support.Futures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads end offsets from all partition leaders at once. Partitions that fail or time out are omitted. */
public final class EndOffsetReader implements PartitionEnds {
    private static final Logger LOG = LoggerFactory.getLogger(EndOffsetReader.class);
    private static final int TIMEOUT_MILLIS = 3_000;

    /** After this, the group no longer waits for the answer. */
    private static final long MAX_QUEUED_MILLIS = 8_000;

    private final BrokerCalls calls;

    public EndOffsetReader(BrokerClient client) {
        this.calls = new BrokerCalls(client, TIMEOUT_MILLIS, MAX_QUEUED_MILLIS);
    }

    @Override
    public CompletableFuture<List<PartitionEnd>> read(Partitions<String> partitions) {
        return ends(
                calls,
                partitions,
                reason -> LOG.atWarn().addKeyValue("reason", reason).log("ends of changelogs cannot be read"));
    }

    /** @param failures gets the reason of each request that failed, on any thread */
    static CompletableFuture<List<PartitionEnd>> ends(
            BrokerCalls calls, Partitions<String> partitions, Consumer<String> failures) {
        return calls.metadataInParts(List.copyOf(partitions.byKey().keySet()))
                .thenCompose(metadata -> Futures.all(byLeader(metadata, partitions).entrySet().stream()
                        .map(led -> endsAt(calls, led.getKey(), led.getValue())
                                .exceptionally(failure ->
                                        none(failure, "broker " + led.getKey().id() + ": ", failures)))
                        .toList()))
                .thenApply(byLeader -> byLeader.stream().flatMap(List::stream).toList())
                .exceptionally(failure -> none(failure, "", failures));
    }

    private static List<PartitionEnd> none(Throwable failure, String prefix, Consumer<String> failures) {
        failures.accept(prefix + Futures.unwrap(failure).getMessage());
        return List.of();
    }

    private static CompletableFuture<List<PartitionEnd>> endsAt(
            BrokerCalls calls, Node leader, List<ListOffsetsTopic> topics) {
        ListOffsetsRequest.Builder request = ListOffsetsRequest.Builder.forConsumer(
                        false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(topics);
        return calls.call(leader, request, ListOffsetsResponse.class)
                .thenApply(response -> response.topics().stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .filter(partition ->
                                        partition.errorCode() == Errors.NONE.code() && partition.offset() >= 0)
                                .map(partition ->
                                        new PartitionEnd(topic.name(), partition.partitionIndex(), partition.offset())))
                        .toList());
    }

    private static Map<Node, List<ListOffsetsTopic>> byLeader(
            List<MetadataResponse> responses, Partitions<String> partitions) {
        Map<Node, List<ListOffsetsTopic>> byLeader = new TreeMap<>(Comparator.comparingInt(Node::id));
        for (MetadataResponse metadata : responses) {
            for (MetadataResponseTopic topic : metadata.data().topics()) {
                for (MetadataResponsePartition partition : topic.partitions()) {
                    Node leader = metadata.brokersById().get(partition.leaderId());
                    int index = partition.partitionIndex();
                    if (topic.errorCode() == Errors.NONE.code()
                            && leader != null
                            && partitions.contains(topic.name(), index)) {
                        add(byLeader.computeIfAbsent(leader, added -> new ArrayList<>()), topic.name(), index);
                    }
                }
            }
        }
        return byLeader;
    }

    /** Adds a partition; those of one topic come one after the other. */
    private static void add(List<ListOffsetsTopic> topics, String name, int index) {
        if (topics.isEmpty() || !topics.get(topics.size() - 1).name().equals(name)) {
            topics.add(new ListOffsetsTopic().setName(name));
        }
        topics.get(topics.size() - 1)
                .partitions()
                .add(new ListOffsetsPartition()
                        .setPartitionIndex(index)
                        .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP));
    }
}
