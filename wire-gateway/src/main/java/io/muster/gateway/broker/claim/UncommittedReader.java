package io.muster.gateway.broker.claim;

import static io.muster.core.value.steering.PartitionOffsets.NONE;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.gateway.broker.BrokerNetwork;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.broker.OffsetReader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** Finds the partitions in which a group has no usable commit. Needs only DESCRIBE on their topics. Thread-safe. */
final class UncommittedReader {
    /** An operator's command waits 5 s for this, and a hung broker must not hide the partitions of the others. */
    private static final int TIMEOUT_MILLIS = 3_000;

    private static final long RETRY_MILLIS = 1_000;
    private static final OffsetReader.LogOffsets UNKNOWN =
            new OffsetReader.LogOffsets(Node.noNode(), NONE, NONE, NONE, NONE);

    private final OffsetReader offsets;

    UncommittedReader(BrokerNetwork network, KnownBrokers brokers) {
        this.offsets = new OffsetReader(network, brokers, TIMEOUT_MILLIS);
    }

    /** A partition whose offset an open transaction may still change is reported like one whose log cannot be read. */
    CompletableFuture<BrokerOutcome> read(String groupId, BrokerOperation.ReadOffsets read) {
        List<TopicPartition> partitions = new ArrayList<>();
        read.scope().partitions().forEach((topic, number) -> partitions.add(new TopicPartition(topic, number)));
        return (read.requireStable()
                        ? offsets.committed(groupId, partitions, true, 0)
                        : offsets.committed(groupId, RETRY_MILLIS))
                .thenCompose(committed -> offsets.logs(partitions, read.timestampMillis(), RETRY_MILLIS)
                        .thenApply(logs -> new BrokerOutcome.OffsetsRead(partitions.stream()
                                .map(each -> SeekRequests.offsetsOf(
                                        each,
                                        committed.values().get(each),
                                        committed.failures().containsKey(each)
                                                ? UNKNOWN
                                                : logs.values().getOrDefault(each, UNKNOWN)))
                                .filter(each -> !each.isInRange())
                                .toList())));
    }
}
