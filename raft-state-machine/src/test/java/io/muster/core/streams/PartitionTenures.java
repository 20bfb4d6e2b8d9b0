package io.muster.core.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.SampleCommits;
import io.muster.core.collection.Partitions;
import io.muster.core.group.CommitValidation;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.value.topology.Topology;
import java.util.HashMap;
import java.util.Map;

/** Watches who reads which partition under which epoch, and checks the group's answers to old commits against that. */
final class PartitionTenures {
    /** A member reads a partition through a task of its topology. */
    private record Reading(String memberId, int topologyEpoch, String subtopologyId, TopicPartition partition) {}

    /** The first epoch of each reading that has never been revoked. */
    private final Map<Reading, Integer> kept = new HashMap<>();

    /** The latest epoch of each reading whose partition no other member has had since. */
    private final Map<Reading, Integer> latest = new HashMap<>();

    /** The last epoch of each reading whose partition another member has had since. */
    private final Map<Reading, Integer> overtaken = new HashMap<>();

    /** Call after every change of the group. */
    void check(StreamsGroup group) {
        Map<Reading, Integer> assigned = new HashMap<>();
        Map<Reading, Integer> held = new HashMap<>();
        for (StreamsMember member : group.members().all()) {
            if (member.epoch() > 0) {
                add(group, member, member.current().assigned().active(), assigned);
                add(group, member, member.held().active(), held);
            }
        }
        kept.keySet().retainAll(assigned.keySet());
        assigned.forEach(kept::putIfAbsent);
        latest.putAll(held);
        Map<TopicPartition, String> readers = new HashMap<>();
        held.keySet().forEach(reading -> readers.put(reading.partition(), reading.memberId()));
        Map.copyOf(latest).forEach((reading, epoch) -> {
            if (!readers.getOrDefault(reading.partition(), reading.memberId()).equals(reading.memberId())) {
                overtaken.put(reading, latest.remove(reading));
            }
        });

        kept.forEach((reading, epoch) -> assertThat(admits(group, reading, epoch))
                .as("%s since epoch %d", reading, epoch)
                .isTrue());
        overtaken.forEach((reading, epoch) -> {
            if (group.members()
                    .find(reading.memberId())
                    .filter(member -> member.epoch() > epoch)
                    .isPresent()) {
                assertThat(admits(group, reading, epoch))
                        .as("%s until epoch %d", reading, epoch)
                        .isFalse();
            }
        });
    }

    private static void add(
            StreamsGroup group, StreamsMember member, Partitions<String> tasks, Map<Reading, Integer> epochs) {
        Topology topology = group.topologyOf(member);
        tasks.forEach((id, number) -> topology.find(id).stream()
                .flatMap(subtopology -> subtopology.allSources().stream())
                .forEach(topic -> epochs.put(
                        new Reading(member.id(), topology.epoch(), id, new TopicPartition(topic, number)),
                        member.epoch())));
    }

    private static boolean admits(StreamsGroup group, Reading reading, int epoch) {
        CommitCommand.Admit commit =
                SampleCommits.admit("admission", "connection", reading.memberId(), epoch, reading.partition());
        return CommitValidation.validate(Group.absent("g").withTyped(group), LeaderMemory.UNKNOWN, commit)
                .isEmpty();
    }
}
