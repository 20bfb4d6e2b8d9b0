package io.muster.gateway.broker.seek;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.collection.SafeCopies;
import io.muster.gateway.broker.BrokerNetwork;
import io.muster.gateway.broker.OffsetReader;
import io.muster.gateway.broker.OffsetReader.LogOffsets;
import io.muster.gateway.broker.OffsetReader.Search;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the topics that have had a record before some time. On tiered storage a search by time may download a segment, and Kafka 3 searches
 * a request's partitions one after the other. So it asks as little as it can. Used once, on the network's thread.
 */
final class OldTopicSearch {
    private static final Logger LOG = LoggerFactory.getLogger(OldTopicSearch.class);

    /** Lets a request time out first, so that the answers of the other brokers count. */
    private static final long GRACE_MILLIS = 500;

    private final BrokerNetwork network;
    private final OffsetReader offsets;
    private final Search search;
    private final long deadlineNanos;
    private final Set<String> old = new HashSet<>();

    /** Those that may still show that their topic is old. */
    private final List<TopicPartition> open = new ArrayList<>();

    OldTopicSearch(BrokerNetwork network, OffsetReader offsets, Search search) {
        this.network = network;
        this.offsets = offsets;
        this.search = search;
        this.deadlineNanos = network.nanoTime() + TimeUnit.MILLISECONDS.toNanos(search.timeoutMillis());
    }

    /** Ends in the search's time, and leaves out the topics about which the brokers have not answered by then. */
    CompletableFuture<Set<String>> run(String groupId, Map<TopicPartition, LogOffsets> logs) {
        logs.forEach((partition, log) -> {
            if (log.start() > 0) {
                old.add(partition.topic());
            } else if (log.end() > 0) {
                open.add(partition);
            }
        });
        open.removeIf(partition -> old.contains(partition.topic()));
        Set<String> seen = new HashSet<>();
        List<TopicPartition> onePerTopic = new ArrayList<>();
        for (TopicPartition partition : open) {
            if (seen.add(partition.topic())) {
                onePerTopic.add(partition);
            }
        }
        return CompletableFuture.anyOf(
                        ask(onePerTopic).thenCompose(done -> ask(List.copyOf(open))),
                        network.after(search.timeoutMillis() + GRACE_MILLIS))
                .thenApply(done -> conclude(groupId));
    }

    private CompletableFuture<Void> ask(List<TopicPartition> partitions) {
        int leftMillis = (int) TimeUnit.NANOSECONDS.toMillis(deadlineNanos - network.nanoTime());
        if (leftMillis <= 0) {
            return completedFuture(null);
        }
        return offsets.search(partitions, new Search(search.timeMillis(), leftMillis), leftMillis)
                .thenAccept(found -> {
                    found.values().forEach((partition, offset) -> {
                        if (offset != 0) {
                            old.add(partition.topic());
                        }
                    });
                    open.removeIf(
                            partition -> found.values().containsKey(partition) || old.contains(partition.topic()));
                });
    }

    private Set<String> conclude(String groupId) {
        SortedSet<String> unanswered = new TreeSet<>();
        open.forEach(partition -> unanswered.add(partition.topic()));
        if (!unanswered.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("groupId", groupId)
                    .addKeyValue("topics", unanswered)
                    .log(
                            "a search by time has failed or timed out, so the group starts these topics at their beginning");
        }
        return SafeCopies.setOf(old);
    }
}
