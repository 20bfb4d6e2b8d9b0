package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.KafkaRequest;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Forwards CreateTopics, DeleteTopics or CreatePartitions, and reports the topics that have changed. A response about very many topics
 * passes unread; the topic watch finds those changes in its next round.
 */
record TopicChangeApi(Coordinator coordinator) implements Api {
    @Override
    public Route route(KafkaRequest request, ClientSession session) {
        ApiKeys api = request.api();
        short version = request.version();
        if (version < api.oldestVersion()) {
            return Route.Forward.UNREAD;
        }
        return Route.Forward.rewritten(body -> {
            KafkaFrames.readResponseIfAffordable(body, api, version).ifPresent(this::report);
            return Optional.empty();
        });
    }

    private void report(ApiMessage response) {
        Set<String> names =
                changedTopics(response).filter(Objects::nonNull).collect(Collectors.toCollection(TreeSet::new));
        if (!names.isEmpty()) {
            coordinator.topicsChanged(names, response instanceof DeleteTopicsResponseData ? names : Set.of());
        }
    }

    private static Stream<String> changedTopics(ApiMessage response) {
        short none = Errors.NONE.code();
        if (response instanceof CreateTopicsResponseData created) {
            return created.topics().stream()
                    .filter(topic -> topic.errorCode() == none)
                    .map(topic -> topic.name());
        }
        if (response instanceof DeleteTopicsResponseData deleted) {
            return deleted.responses().stream()
                    .filter(topic -> topic.errorCode() == none)
                    .map(topic -> topic.name());
        }
        CreatePartitionsResponseData grown = (CreatePartitionsResponseData) response;
        return grown.results().stream()
                .filter(topic -> topic.errorCode() == none)
                .map(topic -> topic.name());
    }
}
