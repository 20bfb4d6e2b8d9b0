package io.muster.gateway.broker.seek;

import static io.muster.core.value.steering.PartitionOffsets.NONE;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.gateway.broker.BrokerNetwork;
import io.muster.gateway.broker.ConnectionPool;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.broker.OffsetReader;
import io.muster.gateway.broker.OffsetReader.LogOffsets;
import io.muster.gateway.broker.OffsetReader.Result;
import io.muster.gateway.broker.OffsetReader.Search;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Finds the partitions in which a group has no usable commit. Needs only DESCRIBE on their topics. Confined to the network's thread. */
public final class UncommittedReader {
    /** An operator's command waits 5 s for this, and a hung broker must not hide the partitions of the others. */
    private static final int TIMEOUT_MILLIS = 3_000;

    private static final long RETRY_MILLIS = 1_000;

    private static final Result<Long> NOTHING = new Result<>(Map.of(), Map.of());

    private final BrokerNetwork network;
    private final OffsetReader offsets;

    /** Has connections of its own, so that a slow search holds up no scan. */
    private final OffsetReader searches;

    public UncommittedReader(BrokerNetwork network, KnownBrokers brokers) {
        this.network = network;
        this.offsets = new OffsetReader(network, brokers, TIMEOUT_MILLIS);
        this.searches = new OffsetReader(network, brokers, TIMEOUT_MILLIS);
    }

    /** A partition whose offset an open transaction may still change is reported like one whose log cannot be read. */
    public CompletableFuture<BrokerOutcome> read(String groupId, BrokerOperation.ReadOffsets read) {
        List<TopicPartition> partitions = new ArrayList<>();
        read.scope().partitions().forEach((topic, number) -> partitions.add(new TopicPartition(topic, number)));
        return (read.requireStable()
                        ? offsets.committed(groupId, partitions, true, 0)
                        : offsets.committed(groupId, RETRY_MILLIS))
                .thenCompose(committed -> offsets.logs(partitions, Search.NONE, RETRY_MILLIS)
                        .thenCompose(logs -> offsets.confirmed(committed.values(), logs, Search.NONE, RETRY_MILLIS))
                        .thenCompose(logs -> complete(groupId, read, partitions, committed, logs)))
                .thenApply(all -> new BrokerOutcome.OffsetsRead(
                        all.stream().filter(each -> !each.isInRange()).toList()));
    }

    /** Only a stable read leads to a commit, so a scan is spared the requests that say where to start. */
    private CompletableFuture<List<PartitionOffsets>> complete(
            String groupId,
            BrokerOperation.ReadOffsets read,
            List<TopicPartition> partitions,
            Result<OffsetAndMetadata> committed,
            Result<LogOffsets> logs) {
        Map<TopicPartition, LogOffsets> uncommitted = new LinkedHashMap<>(logs.values());
        committed.values().keySet().forEach(uncommitted::remove);
        committed.failures().keySet().forEach(uncommitted::remove);
        CompletableFuture<Result<Long>> divergences =
                read.requireStable() ? offsets.divergences(committed.values(), logs) : completedFuture(NOTHING);
        CompletableFuture<Result<Long>> negative = read.requireStable() && !uncommitted.isEmpty()
                ? offsets.negativeCommits(groupId, RETRY_MILLIS)
                : completedFuture(NOTHING);
        return negative.thenCompose(resets -> {
            resets.values().keySet().forEach(uncommitted::remove);
            return oldTopics(groupId, read, uncommitted).thenCombine(divergences, (old, diverged) -> {
                Answers answers = new Answers(read, committed, logs, resets, diverged, old);
                return partitions.stream().map(answers::of).toList();
            });
        });
    }

    private CompletableFuture<Set<String>> oldTopics(
            String groupId, BrokerOperation.ReadOffsets read, Map<TopicPartition, LogOffsets> logs) {
        if (read.timestampMillis() == NONE) {
            return completedFuture(Set.of());
        }
        int searchMillis = read.searchMillis() > 0 ? read.searchMillis() : ConnectionPool.TIMEOUT_MILLIS;
        return new OldTopicSearch(network, searches, new Search(read.timestampMillis(), searchMillis))
                .run(groupId, logs);
    }

    private record Answers(
            BrokerOperation.ReadOffsets read,
            Result<OffsetAndMetadata> committed,
            Result<LogOffsets> logs,
            Result<Long> resets,
            Result<Long> divergences,
            Set<String> oldTopics) {
        PartitionOffsets of(TopicPartition partition) {
            OffsetAndMetadata commit = committed.values().get(partition);
            long offset = commit == null ? NONE : commit.offset();
            LogOffsets log = logs.values().get(partition);
            if (log == null
                    || committed.failures().containsKey(partition)
                    || divergences.failures().containsKey(partition)) {
                return new PartitionOffsets(partition.topic(), partition.partition(), offset, NONE, NONE, NONE, NONE);
            }
            return new PartitionOffsets(
                    partition.topic(),
                    partition.partition(),
                    offset,
                    log.start(),
                    log.end(),
                    read.timestampMillis() == NONE || oldTopics.contains(partition.topic()) ? NONE : 0,
                    log.lastStable(),
                    resumeAt(partition, log));
        }

        /** KafkaJS stores a reset as the timestamp by which ListOffsets names that end of the log. */
        private long resumeAt(TopicPartition partition, LogOffsets log) {
            Long reset = resets.values().get(partition);
            if (reset == null) {
                return divergences.values().getOrDefault(partition, NONE);
            }
            return reset == ListOffsetsRequest.LATEST_TIMESTAMP ? log.lastStable() : log.start();
        }
    }
}
