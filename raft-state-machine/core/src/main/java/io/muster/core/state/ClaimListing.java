package io.muster.core.state;

import static io.muster.core.state.LeaderMemory.NEVER;

import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.topic.TopicInfo;
import java.util.Collections;
import java.util.SortedMap;

/**
 * What the brokers have as the claim's assignment and subscription. The maps are immutable, and not copied.
 *
 * @param partitionCounts by topic; empty if unknown
 * @param comparedWith the group's topic basis when the two were last compared
 */
public record ClaimListing(
        SortedMap<String, Integer> partitionCounts,
        ClaimTopics topics,
        SortedMap<String, TopicInfo> comparedWith,
        Update update) {
    public static final ClaimListing NONE =
            new ClaimListing(Collections.emptySortedMap(), ClaimTopics.NONE, Collections.emptySortedMap(), Update.IDLE);

    /** How far an update has come. */
    public enum Update {
        IDLE,
        /** The claim's heartbeat is brought forward for it. */
        DUE,
        /** A fence is under way for its sake only. */
        SENT
    }

    public ClaimListing at(Update next) {
        return new ClaimListing(partitionCounts, topics, comparedWith, next);
    }

    /**
     * What the last fence has shown of the claim's subscription.
     *
     * @param sinceMillis since when the fences have asked for these topics
     */
    public record ClaimTopics(ClaimSubscription asked, ClaimSubscription.Coverage coverage, long sinceMillis) {
        public static final ClaimTopics NONE =
                new ClaimTopics(ClaimSubscription.NONE, ClaimSubscription.Coverage.UNKNOWN, NEVER);
    }
}
