package io.muster.gateway.kafka.api.heartbeat;

import io.muster.gateway.kafka.offsets.ClientUpstream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What a broker says of some topics on a client's own connection. A topic may be in neither set.
 *
 * @param visible those that exist and that the client may describe
 * @param hidden those that it may not describe
 */
record TopicVisibility(Set<String> visible, Set<String> hidden) {
    static final int TOPICS_PER_REQUEST = 250;

    /** Asks in one request after the other, so that the client's own requests get their turn. The broker logs each denial. */
    static CompletableFuture<TopicVisibility> askByName(List<String> names, ClientUpstream upstream, Executor decoder) {
        TopicVisibility found = new TopicVisibility(new HashSet<>(), new HashSet<>());
        CompletableFuture<Void> asked = CompletableFuture.completedFuture(null);
        for (int first = 0; first < names.size(); first += TOPICS_PER_REQUEST) {
            List<String> some = names.subList(first, Math.min(names.size(), first + TOPICS_PER_REQUEST));
            asked = asked.thenCompose(before -> metadata(some, upstream, decoder))
                    .thenAccept(answer -> answer.topics().forEach(found::add));
        }
        return asked.thenApply(all -> found);
    }

    /** Asks for all topics. The broker logs no denial, and a topic that is missing counts as hidden. */
    static CompletableFuture<TopicVisibility> askForAll(Set<String> names, ClientUpstream upstream, Executor decoder) {
        return metadata(null, upstream, decoder).thenApply(answer -> {
            TopicVisibility found = new TopicVisibility(new HashSet<>(), new HashSet<>(names));
            for (MetadataResponseTopic topic : answer.topics()) {
                if (found.hidden().remove(topic.name())) {
                    found.add(topic);
                }
            }
            return found;
        });
    }

    private void add(MetadataResponseTopic topic) {
        if (topic.errorCode() == Errors.NONE.code()) {
            visible.add(topic.name());
        } else if (topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code()) {
            hidden.add(topic.name());
        }
    }

    /** A broker that has no metadata from its controller yet lists no broker and no topic. */
    private static CompletableFuture<MetadataResponseData> metadata(
            @Nullable List<String> names, ClientUpstream upstream, Executor decoder) {
        MetadataRequestData request = new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setTopics(
                        names == null
                                ? null
                                : names.stream()
                                        .map(name -> new MetadataRequestTopic().setName(name))
                                        .toList());
        return upstream.call(ApiKeys.METADATA, upstream.maxVersion(ApiKeys.METADATA), request, decoder)
                .thenApply(response -> {
                    MetadataResponseData answer = (MetadataResponseData) response;
                    if (answer.brokers().isEmpty()) {
                        throw new IllegalStateException("the broker has no metadata yet");
                    }
                    return answer;
                });
    }
}
