package io.muster.gateway.upstream;

import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Finds the consumer and Streams groups that Kafka 4 brokers coordinate themselves. */
public interface BrokerGroups {
    /**
     * Those of the groups that have members on the brokers. Completes within seconds and never fails: a group whose coordinator does not
     * answer is left out.
     *
     * @param brokerId a broker that can be asked for the groups' coordinators
     */
    CompletableFuture<Set<String>> running(Set<String> groupIds, int brokerId);
}
