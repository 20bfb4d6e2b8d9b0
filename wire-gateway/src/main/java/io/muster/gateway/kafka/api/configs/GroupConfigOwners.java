package io.muster.gateway.kafka.api.configs;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.api.common.BrokerRelease;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.gateway.upstream.BrokerGroups;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Who keeps a group's consumer and Streams configs: the brokers while the group has members there, and Muster at any other time. */
record GroupConfigOwners(Coordinator coordinator, BrokerGroups brokerGroups) {
    static final byte GROUP = ConfigResource.Type.GROUP.id();

    /** Whether the request is too costly to decode, and need not be, because it names no group. */
    static boolean passesUnread(KafkaRequest request) throws MalformedRequestException {
        return request.bodyIfAffordable(ApiMessage.class).isEmpty()
                && request.elementsOf("resources")
                        .noneMatch(one -> one.get("resource_type").equals(GROUP));
    }

    /**
     * Whether the broker's error for a group resource is the client's answer. A broker that has group configs authorizes access to them,
     * and only its success allows anything. An older one fails every such request, so there the client needs the permission on the cluster.
     */
    static boolean isFinal(short errorCode, ClientUpstream upstream) {
        return errorCode == Errors.GROUP_AUTHORIZATION_FAILED.code()
                || errorCode == Errors.CLUSTER_AUTHORIZATION_FAILED.code()
                || BrokerRelease.isKafka4OrLater(upstream);
    }

    /** Those of the groups whose configs are all the brokers'. Completes on the connection's thread. */
    CompletableFuture<Set<String>> ofBrokers(Stream<String> groupIds, ClientSession session) {
        Set<String> unowned =
                groupIds.filter(id -> !id.isEmpty() && !coordinator.owns(id)).collect(Collectors.toSet());
        return unowned.isEmpty() || !BrokerRelease.isKafka4OrLater(session.upstream())
                ? CompletableFuture.completedFuture(Set.of())
                : brokerGroups
                        .running(unowned, session.brokerId())
                        .thenApplyAsync(Function.identity(), session.thread());
    }
}
