package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.message.KafkaFrames;
import io.muster.gateway.kafka.message.KafkaRequest;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Requests that change topics are passed, and Muster takes note of what succeeded. */
public final class TopicChanges {
    private TopicChanges() {}

    public static Api creations(Coordinator coordinator) {
        return new Noting(ApiKeys.CREATE_TOPICS, response -> {
            Set<String> names = new TreeSet<>();
            ((CreateTopicsResponseData) response)
                    .topics().stream()
                            .filter(topic -> topic.errorCode() == Errors.NONE.code())
                            .forEach(topic -> names.add(topic.name()));
            note(coordinator, names, Set.of());
        });
    }

    public static Api deletions(Coordinator coordinator) {
        return new Noting(ApiKeys.DELETE_TOPICS, response -> {
            Set<String> names = new TreeSet<>();
            ((DeleteTopicsResponseData) response)
                    .responses().stream()
                            .filter(topic -> topic.errorCode() == Errors.NONE.code() && topic.name() != null)
                            .forEach(topic -> names.add(topic.name()));
            note(coordinator, names, names);
        });
    }

    public static Api growth(Coordinator coordinator) {
        return new Noting(ApiKeys.CREATE_PARTITIONS, response -> {
            Set<String> names = new TreeSet<>();
            ((CreatePartitionsResponseData) response)
                    .results().stream()
                            .filter(topic -> topic.errorCode() == Errors.NONE.code())
                            .forEach(topic -> names.add(topic.name()));
            note(coordinator, names, Set.of());
        });
    }

    private static void note(Coordinator coordinator, Set<String> names, Set<String> deleted) {
        if (!names.isEmpty()) {
            coordinator.topicsChanged(names, deleted);
        }
    }

    /** A response about very many topics passes unread. The topic watch finds those changes in its next round. */
    private record Noting(ApiKeys key, Consumer<ApiMessage> note) implements Api {
        @Override
        public Route route(KafkaRequest request, ClientSession session) {
            short version = request.version();
            if (version < key.oldestVersion()) {
                return Route.Forward.UNREAD;
            }
            return Route.Forward.rewritten(body -> {
                KafkaFrames.readResponseIfAffordable(body, key, version).ifPresent(note);
                return Optional.empty();
            });
        }
    }
}
