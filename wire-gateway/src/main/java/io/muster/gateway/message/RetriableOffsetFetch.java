package io.muster.gateway.message;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;

/**
 * Makes librdkafka repeat an OffsetFetch that found no coordinator (ADR 11). It looks up the coordinator after such an error, but repeats
 * the fetch only if a partition has UNSTABLE_OFFSET_COMMIT. Other clients must not get this: sarama would take that error as final.
 */
public final class RetriableOffsetFetch {
    private static final short FIRST_WITH_GROUPS = 8;
    private static final short FIRST_WITH_MEMBERS = 9;
    private static final short UNSTABLE = Errors.UNSTABLE_OFFSET_COMMIT.code();

    /**
     * librdkafka's value for "start at the committed offset". If its assignment has changed meanwhile, it does not repeat the request but
     * starts the partition at this offset. With -1 it would apply {@code auto.offset.reset}.
     */
    private static final long STORED_OFFSET = -1000;

    private RetriableOffsetFetch() {}

    /** Lists the requested partitions of each group that found no coordinator. */
    public static void listPartitions(OffsetFetchRequestData request, short version, OffsetFetchResponseData response) {
        if (!request.requireStable() && version < FIRST_WITH_MEMBERS) {
            // An old client may not know the error.
            return;
        }
        if (version >= FIRST_WITH_GROUPS) {
            listInGroups(request, response.groups());
        } else if (lacksCoordinator(response.errorCode()) && request.topics() != null) {
            response.setTopics(request.topics().stream()
                    .map(RetriableOffsetFetch::unstable)
                    .toList());
        }
    }

    private static void listInGroups(OffsetFetchRequestData request, List<OffsetFetchResponseGroup> groups) {
        Map<String, OffsetFetchResponseGroup> refused = new HashMap<>();
        for (OffsetFetchResponseGroup group : groups) {
            if (lacksCoordinator(group.errorCode())) {
                refused.put(group.groupId(), group.setTopics(new ArrayList<>()));
            }
        }
        request.groups().forEach(asked -> {
            OffsetFetchResponseGroup group = refused.get(asked.groupId());
            if (group != null) {
                Objects.requireNonNullElse(asked.topics(), List.<OffsetFetchRequestTopics>of())
                        .forEach(topic -> group.topics().add(unstable(topic)));
            }
        });
    }

    private static boolean lacksCoordinator(short errorCode) {
        return errorCode == Errors.NOT_COORDINATOR.code()
                || errorCode == Errors.COORDINATOR_NOT_AVAILABLE.code()
                || errorCode == Errors.COORDINATOR_LOAD_IN_PROGRESS.code();
    }

    private static OffsetFetchResponseTopics unstable(OffsetFetchRequestTopics topic) {
        return new OffsetFetchResponseTopics()
                .setName(topic.name())
                .setTopicId(topic.topicId())
                .setPartitions(topic.partitionIndexes().stream()
                        .map(index -> new OffsetFetchResponsePartitions()
                                .setPartitionIndex(index)
                                .setCommittedOffset(STORED_OFFSET)
                                .setErrorCode(UNSTABLE))
                        .toList());
    }

    private static OffsetFetchResponseTopic unstable(OffsetFetchRequestTopic topic) {
        return new OffsetFetchResponseTopic()
                .setName(topic.name())
                .setPartitions(topic.partitionIndexes().stream()
                        .map(index -> new OffsetFetchResponsePartition()
                                .setPartitionIndex(index)
                                .setCommittedOffset(STORED_OFFSET)
                                .setErrorCode(UNSTABLE))
                        .toList());
    }
}
