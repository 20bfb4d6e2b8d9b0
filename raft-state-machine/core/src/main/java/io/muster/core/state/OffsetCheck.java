package io.muster.core.state;

import io.muster.core.collection.Partitions;
import io.muster.core.message.BrokerOperation;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.topic.TopicInfo;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Which partitions of a group with {@code consumer.start.offset} may get an owner, and the work on the others (ADR 35).
 *
 * @param checked the topics at the last scan. The partitions that they did not have must wait
 * @param unchecked those of their partitions that must wait for the next scan
 * @param unusable those that must wait for a commit
 * @param newTopics those to which the group subscribes for the first time
 */
public record OffsetCheck(
        SortedMap<String, TopicInfo> checked,
        Partitions<String> unchecked,
        Partitions<String> unusable,
        Set<String> newTopics,
        Work work,
        Optional<Failure> failure) {
    public static final OffsetCheck NONE = new OffsetCheck(
            Collections.emptySortedMap(),
            Partitions.none(),
            Partitions.none(),
            Set.of(),
            Work.of(-1, Work.Stage.IDLE, ""),
            Optional.empty());

    /**
     * @param epoch the group epoch for which the last scan began; 0 if one is due, and negative while the check is off
     * @param identity the claim's, for as long as the members' commits are kept out
     * @param error why the last try has failed
     */
    public record Work(
            int epoch,
            Stage stage,
            Optional<BrokerOperation> operation,
            Optional<ClaimIdentity> identity,
            String error) {
        public enum Stage {
            IDLE,
            READY,
            ASKING,
            BACKING_OFF
        }

        public static Work of(int epoch, Stage stage, String error) {
            return new Work(epoch, stage, Optional.empty(), Optional.empty(), error);
        }

        public Work at(int nextEpoch) {
            return new Work(nextEpoch, stage, operation, identity, error);
        }
    }

    /**
     * Partitions were handed out without a usable offset, or without a check.
     *
     * @param atMillis milliseconds since 1970
     */
    public record Failure(long atMillis, String partitions, String reason) {}

    public boolean isOff() {
        return work.epoch() < 0;
    }

    /** Whether the last scan has covered the partition. */
    public boolean covers(TopicInfo topic, int partition) {
        TopicInfo seen = checked.get(topic.name());
        return seen != null
                && seen.id().equals(topic.id())
                && partition < seen.partitions()
                && !unchecked.contains(topic.name(), partition);
    }

    public boolean allows(TopicInfo topic, int partition) {
        return covers(topic, partition) && !unusable.contains(topic.name(), partition);
    }

    public OffsetCheck with(Work next) {
        return new OffsetCheck(checked, unchecked, unusable, newTopics, next, failure);
    }

    public OffsetCheck with(Failure next) {
        return new OffsetCheck(checked, unchecked, unusable, newTopics, work, Optional.of(next));
    }

    public OffsetCheck withUnusable(Partitions<String> next, Set<String> nextNewTopics) {
        return new OffsetCheck(checked, unchecked, next, nextNewTopics, work, failure);
    }

    public OffsetCheck covering(SortedMap<String, TopicInfo> topics, Partitions<String> except) {
        return new OffsetCheck(topics, except, unusable, newTopics, work, failure);
    }
}
