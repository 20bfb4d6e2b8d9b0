package io.muster.core.streams;

import io.muster.core.collection.Partitions;
import io.muster.core.group.CommitValidation;
import io.muster.core.message.CommitCommand.Admit;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.topology.IndexedTopology;
import io.muster.core.value.GroupError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether members of a Streams group may commit offsets, by Kafka's rules. */
final class StreamsCommitValidation {
    private StreamsCommitValidation() {}

    static Optional<GroupError> validate(StreamsGroup group, Admit commit) {
        return CommitValidation.validate(group, commit, () -> isCurrent(group, commit));
    }

    private static boolean isCurrent(StreamsGroup group, Admit commit) {
        StreamsMember member = group.members().find(commit.memberId()).orElseThrow();
        return commit.memberEpoch() == member.epoch()
                ? mayCommitNow(group, member, commit)
                : isValidOlderEpoch(group, member, commit);
    }

    /**
     * Stricter than Kafka: a reconciling member may have released tasks without changing its epoch. A late commit for them on an old
     * connection would overwrite the next owner's offset. Topics that no task reads have no next owner and are exempt.
     */
    private static boolean mayCommitNow(StreamsGroup group, StreamsMember member, Admit commit) {
        if (member.epoch() == group.assignmentEpoch()) {
            return true;
        }
        IndexedTopology topology = group.indexedTopologyOf(member.profile());
        return commit.partitions().stream()
                .allMatch(isReadBy(topology, member.held().active())
                        .or(partition -> topology.readers(partition.topic()).isEmpty()));
    }

    /** An earlier epoch is fine for the partitions of tasks that the member has held since then (KIP-1251). */
    private static boolean isValidOlderEpoch(StreamsGroup group, StreamsMember member, Admit commit) {
        return commit.memberEpoch() < member.epoch()
                && commit.partitions().stream()
                        .allMatch(isReadBy(
                                group.indexedTopologyOf(member.profile()),
                                TaskEpochs.heldSince(member, commit.memberEpoch())));
    }

    /** Tests whether one of the tasks reads a partition. Visits each topic's readers once. */
    private static Predicate<TopicPartition> isReadBy(IndexedTopology topology, Partitions<String> tasks) {
        Map<String, Set<Integer>> byTopic = new HashMap<>();
        Function<String, Set<Integer>> held = topic -> {
            List<SortedSet<Integer>> some = topology.readers(topic).stream()
                    .flatMap(id -> Stream.ofNullable(tasks.byKey().get(id)))
                    .toList();
            return some.size() == 1
                    ? some.get(0)
                    : some.stream().flatMap(Set::stream).collect(Collectors.toSet());
        };
        return partition -> byTopic.computeIfAbsent(partition.topic(), held).contains(partition.partition());
    }
}
