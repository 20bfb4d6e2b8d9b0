package io.muster.core.consumer;

import io.muster.core.group.CommitValidation;
import io.muster.core.message.CommitCommand.Admit;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.state.Group;
import io.muster.core.value.GroupError;
import io.muster.core.value.Migration;
import io.muster.core.value.TopicInfo;
import java.util.Optional;
import java.util.OptionalInt;

/** Whether members of a consumer group may commit offsets, by Kafka's rules. */
final class ConsumerCommitValidation {
    private ConsumerCommitValidation() {}

    static Optional<GroupError> validate(Group stored, Admit commit) {
        if (stored.typed().migration().isAt(Migration.Stage.INTERCEPTING)) {
            return Optional.empty(); // it waits for the claim, and is validated again once the members are known
        }
        return CommitValidation.validate(stored.typed(), commit, () -> isCurrent(stored, commit));
    }

    private static boolean isCurrent(Group stored, Admit commit) {
        ConsumerGroup group = ConsumerGroup.of(stored);
        ConsumerMember member = group.members().find(commit.memberId()).orElseThrow();
        return commit.memberEpoch() == member.epoch()
                ? mayCommitNow(stored, group, member, commit)
                : isValidOlderEpoch(stored, member, commit);
    }

    /**
     * Stricter than Kafka: a reconciling member may have released partitions without changing its epoch. A late commit for them on an
     * old connection would overwrite the next owner's offset. Topics without subscribers have no next owner and are exempt.
     */
    private static boolean mayCommitNow(Group stored, ConsumerGroup group, ConsumerMember member, Admit commit) {
        return member.epoch() == group.assignmentEpoch()
                || commit.partitions().stream()
                        .allMatch(partition -> holds(stored, member, partition)
                                || !group.members().subscribeTo(partition.topic()));
    }

    private static boolean holds(Group stored, ConsumerMember member, TopicPartition partition) {
        TopicInfo topic = stored.topicBasis().get(partition.topic());
        return topic != null
                && (member.current().assigned().contains(topic.id(), partition.partition())
                        || member.current().pendingRevocation().contains(topic.id(), partition.partition()));
    }

    /** An earlier epoch is fine for partitions that the member has had since then (KIP-1251). */
    private static boolean isValidOlderEpoch(Group stored, ConsumerMember member, Admit commit) {
        return commit.memberEpoch() < member.epoch()
                && commit.partitions().stream()
                        .allMatch(partition -> hasHeldSinceEpoch(stored, member, partition, commit));
    }

    private static boolean hasHeldSinceEpoch(
            Group stored, ConsumerMember member, TopicPartition partition, Admit commit) {
        TopicInfo topic = stored.topicBasis().get(partition.topic());
        if (topic == null) {
            return false;
        }
        OptionalInt since = member.current().heldSince(topic.id(), partition.partition());
        return since.isPresent() && commit.memberEpoch() >= since.getAsInt();
    }
}
