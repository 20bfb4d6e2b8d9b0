package io.muster.core.state;

import io.muster.core.message.FeatureLevel;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.member.ShardTime;
import io.muster.core.value.topic.TopicCatalogue;

/**
 * All that a decision may know besides the group and the commands.
 *
 * @param nowMillis the leader's monotonic clock, in milliseconds from an arbitrary origin; valid within one leadership
 * @param wallMillis milliseconds since 1970, for display and storage; may jump, and differs between nodes
 * @param topicsCreatedAtMillis when a gateway last saw topics being created, by the monotonic clock; {@link LeaderMemory#NEVER} if none
 *     did
 * @param topics what is known of the brokers' topics
 * @param config the cluster's defaults and limits
 * @param memory what this leadership remembers of the group
 * @param featureLevel what the cluster has agreed to write, see {@link FeatureLevel}
 * @param time the decision's logical time; its own if it admits a commit
 */
public record DecisionContext(
        long nowMillis,
        long wallMillis,
        long topicsCreatedAtMillis,
        TopicCatalogue topics,
        CoordinatorConfig config,
        LeaderMemory memory,
        int featureLevel,
        ShardTime time) {
    /** A context at the highest supported feature level, with both clocks at the same time. */
    public DecisionContext(long nowMillis, TopicCatalogue topics, CoordinatorConfig config, LeaderMemory memory) {
        this(nowMillis, nowMillis, LeaderMemory.NEVER, topics, config, memory, FeatureLevel.SUPPORTED, ShardTime.NONE);
    }

    public DecisionContext withTopics(TopicCatalogue next) {
        return new DecisionContext(
                nowMillis, wallMillis, topicsCreatedAtMillis, next, config, memory, featureLevel, time);
    }
}
