package io.muster.gateway.kafka.offsets;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.OffsetFetchResponse;

/**
 * OffsetFetch in the versions that take one group per request.
 *
 * @param version in which upstream is asked, less than 8
 */
record FetchByGroup(ClientUpstream upstream, short version) {
    static final short FIRST_WITH_GROUPS = 8;

    private static final short FIRST_WITH_STABLE = 7;

    /** Sends a request about one group. Like Kafka's consumer, it does without stable offsets if upstream has none. */
    CompletableFuture<OffsetFetchResponseData> fetchOne(OffsetFetchRequestData request) {
        OffsetFetchRequestData lowered =
                version < FIRST_WITH_STABLE ? request.duplicate().setRequireStable(false) : request;
        return upstream.call(ApiKeys.OFFSET_FETCH, version, lowered).thenApply(OffsetFetchResponseData.class::cast);
    }

    /** Splits a request of version 8 or 9, and joins the answers in its order. */
    CompletableFuture<OffsetFetchResponseData> fetchEach(OffsetFetchRequestData request) {
        CompletableFuture<OffsetFetchResponseData> all =
                CompletableFuture.completedFuture(new OffsetFetchResponseData());
        for (OffsetFetchRequestGroup group : request.groups()) {
            all = all.thenCombine(
                    fetchOne(single(group).setRequireStable(request.requireStable())),
                    (joined, one) -> add(joined, group.groupId(), one));
        }
        return all;
    }

    private static OffsetFetchRequestData single(OffsetFetchRequestGroup group) {
        List<OffsetFetchRequestTopic> topics = group.topics() == null
                ? null
                : group.topics().stream()
                        .map(topic -> new OffsetFetchRequestTopic()
                                .setName(topic.name())
                                .setPartitionIndexes(topic.partitionIndexes()))
                        .toList();
        return new OffsetFetchRequestData().setGroupId(group.groupId()).setTopics(topics);
    }

    private OffsetFetchResponseData add(OffsetFetchResponseData joined, String groupId, OffsetFetchResponseData one) {
        joined.groups().add(new OffsetFetchResponse(one, version).group(groupId));
        return joined.setThrottleTimeMs(Math.max(joined.throttleTimeMs(), one.throttleTimeMs()));
    }
}
