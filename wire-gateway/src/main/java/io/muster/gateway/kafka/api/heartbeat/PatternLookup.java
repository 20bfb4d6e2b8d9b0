package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Resolves patterns on a client's own connection, so its permissions apply, and reports the matches. */
final class PatternLookup {
    private static final Logger LOG = LoggerFactory.getLogger(PatternLookup.class);
    private static final String NOT_RESOLVED =
            "the patterns of a group were not resolved; a later heartbeat tries again";

    private final Coordinator coordinator;
    private final PatternQueue queue = new PatternQueue();

    PatternLookup(Coordinator coordinator) {
        this.coordinator = coordinator;
    }

    /** @param command makes the report of the matches, for the type of the group */
    void resolve(
            String groupId,
            SortedSet<String> patterns,
            ClientUpstream upstream,
            BiFunction<String, SortedMap<String, SortedSet<String>>, Command> command) {
        MetadataRequestData allTopics =
                new MetadataRequestData().setTopics(null).setAllowAutoTopicCreation(false);
        var unused = upstream.call(ApiKeys.METADATA, upstream.maxVersion(ApiKeys.METADATA), allTopics)
                .thenCompose(answer -> queue.submit(
                                groupId, new PatternSearch(patterns, namesIn((MetadataResponseData) answer)))
                        .map(search -> search.thenCompose(result -> report(groupId, result, command)))
                        .orElseGet(() -> CompletableFuture.completedFuture(null)))
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        warning(groupId).setCause(failure).log(NOT_RESOLVED);
                    }
                });
    }

    /** The coordinator asks again after a while for patterns that were not reported. Until then they keep their matches. */
    private CompletableFuture<Void> report(
            String groupId,
            PatternSearch.Result result,
            BiFunction<String, SortedMap<String, SortedSet<String>>, Command> command) {
        result.failures().stream()
                .findFirst()
                .ifPresent(why -> warning(groupId).addKeyValue("reason", why).log(NOT_RESOLVED));
        if (result.matches().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return coordinator.submit(command.apply(groupId, result.matches())).thenAccept(response -> {
            if (response instanceof Response.Refused refused && isAboutSize(refused.error())) {
                warning(groupId).addKeyValue("reason", refused.message()).log(NOT_RESOLVED);
            }
        });
    }

    private static boolean isAboutSize(GroupError error) {
        return error == GroupError.INVALID_REGULAR_EXPRESSION || error == GroupError.INVALID_REQUEST;
    }

    private static LoggingEventBuilder warning(String groupId) {
        return LOG.atWarn().addKeyValue("groupId", groupId);
    }

    /** A broker that has no metadata from its controller yet lists no broker and no topic. */
    private static List<String> namesIn(MetadataResponseData answer) {
        if (answer.brokers().isEmpty()) {
            throw new IllegalStateException("the broker has no metadata yet");
        }
        return answer.topics().stream()
                .filter(topic -> topic.errorCode() == Errors.NONE.code())
                .map(MetadataResponseTopic::name)
                .toList();
    }
}
