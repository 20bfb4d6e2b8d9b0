package io.muster.gateway.kafka.api.common;

import io.muster.gateway.kafka.offsets.ClientUpstream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Which upstream broker coordinates which group, as the client may see it. */
public final class UpstreamCoordinators {
    private static final short FIRST_WITH_KEYS = 4;

    private UpstreamCoordinators() {}

    /** A group's coordinator, or why there is none. */
    public record CoordinatorResult(int brokerId, Errors error) {}

    /** One result for each group. */
    public static CompletableFuture<Map<String, CoordinatorResult>> of(List<String> groupIds, ClientUpstream upstream) {
        if (groupIds.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        short version = upstream.maxVersion(ApiKeys.FIND_COORDINATOR);
        return version < FIRST_WITH_KEYS
                ? Answers.byGroup(groupIds, id -> alone(id, upstream, version))
                : together(groupIds, upstream, version);
    }

    private static CompletableFuture<Map<String, CoordinatorResult>> together(
            List<String> groupIds, ClientUpstream upstream, short version) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setCoordinatorKeys(groupIds);
        return upstream.call(ApiKeys.FIND_COORDINATOR, version, request).thenApply(answer -> {
            Map<String, CoordinatorResult> results = new HashMap<>();
            groupIds.forEach(id -> results.put(id, new CoordinatorResult(-1, Errors.UNKNOWN_SERVER_ERROR)));
            ((FindCoordinatorResponseData) answer)
                    .coordinators()
                    .forEach(one -> results.put(
                            one.key(), new CoordinatorResult(one.nodeId(), Errors.forCode(one.errorCode()))));
            return results;
        });
    }

    private static CompletableFuture<CoordinatorResult> alone(String groupId, ClientUpstream upstream, short version) {
        return upstream.call(ApiKeys.FIND_COORDINATOR, version, new FindCoordinatorRequestData().setKey(groupId))
                .thenApply(FindCoordinatorResponseData.class::cast)
                .thenApply(one -> new CoordinatorResult(one.nodeId(), Errors.forCode(one.errorCode())));
    }
}
