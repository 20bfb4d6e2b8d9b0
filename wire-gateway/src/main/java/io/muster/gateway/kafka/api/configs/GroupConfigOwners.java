package io.muster.gateway.kafka.api.configs;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.BrokerGroups;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.api.common.BrokerRelease;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who keeps a group's consumer and Streams configs: the brokers while the group has members there, and Muster at any other time. */
record GroupConfigOwners(Coordinator coordinator, BrokerGroups brokerGroups) {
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
