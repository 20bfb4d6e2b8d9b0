package io.muster.core.streams;

import io.muster.core.CommitCommand.Admit;
import io.muster.core.CommitCommand.TopicPartition;
import io.muster.core.GroupError;
import io.muster.core.TaskAssignment;
import io.muster.core.Topology;
import io.muster.core.group.CommitJudgement;
import java.util.Optional;

/** Whether members of a Streams group may commit offsets, as Kafka judges it. */
final class StreamsCommitJudgement {
    private StreamsCommitJudgement() {}

    static Optional<GroupError> judge(StreamsGroup group, Admit commit) {
        return CommitJudgement.judge(group, commit, () -> isCurrent(group, commit));
    }

    private static boolean isCurrent(StreamsGroup group, Admit commit) {
        StreamsMember member = group.members().find(commit.memberId()).orElseThrow();
        return commit.memberEpoch() == member.epoch()
                ? mayCommitNow(group, member, commit)
                : isLateButFine(group, member, commit);
    }

    /**
     * Stricter than Kafka: a reconciling member may have released tasks without changing its epoch. A late commit for them on an old
     * connection would overwrite the next owner's offset. Topics that no task reads have no next owner and are exempt.
     */
    private static boolean mayCommitNow(StreamsGroup group, StreamsMember member, Admit commit) {
        Topology topology = group.topologyOf(member);
        return member.epoch() == group.assignmentEpoch()
                || commit.partitions().stream()
                        .allMatch(partition -> holds(topology, member.held(), partition)
                                || topology.subtopologies().stream()
                                        .noneMatch(subtopology ->
                                                subtopology.allSources().contains(partition.topic())));
    }

    /** The previous epoch is valid for partitions that the member still holds (KIP-1251). */
    private static boolean isLateButFine(StreamsGroup group, StreamsMember member, Admit commit) {
        int previous = member.current().previousMemberEpoch();
        return previous > 0 && commit.memberEpoch() == previous && holdsAll(group, member, commit);
    }

    private static boolean holdsAll(StreamsGroup group, StreamsMember member, Admit commit) {
        return commit.partitions().stream()
                .allMatch(partition -> holds(group.topologyOf(member), member.held(), partition));
    }

    private static boolean holds(Topology topology, TaskAssignment held, TopicPartition partition) {
        return topology.subtopologies().stream()
                .filter(subtopology -> subtopology.allSources().contains(partition.topic()))
                .anyMatch(subtopology -> held.active().contains(subtopology.id(), partition.partition()));
    }
}
