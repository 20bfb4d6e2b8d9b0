package io.muster.session;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Reads the configs and replication factors of topics from the brokers. Thread-safe. */
public interface BrokerTopicSettings {
    /**
     * Returns at once. The result has the topics that exist. The future fails with a readable message if no broker answers.
     *
     * @param configNames the configs to read, by topic
     */
    CompletableFuture<Map<String, Settings>> read(Map<String, Set<String>> configNames);

    /**
     * What the brokers show of one topic.
     *
     * @param partitions 0 if the count is unknown
     * @param replicationFactor the fewest replicas of any partition, as a reassignment adds some for a while; 0 if it is unknown
     * @param configs the values in force, without those that the brokers do not know or do not show
     * @param error the name of Kafka's error if something could not be read; empty otherwise
     */
    record Settings(int partitions, int replicationFactor, Map<String, String> configs, String error) {}
}
