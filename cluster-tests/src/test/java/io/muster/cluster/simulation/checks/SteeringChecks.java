package io.muster.cluster.simulation.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.broker.OffsetsModel.Committed;
import io.muster.cluster.simulation.broker.PartitionLogs;
import io.muster.core.PoolChecks;
import io.muster.core.collection.Partitions;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupRecord;
import io.muster.core.state.Group;
import io.muster.core.state.GroupMember;
import io.muster.core.value.GroupType;
import io.muster.core.value.assignment.MemberAssignments;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.steering.Constraint;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.Repair;
import io.muster.core.value.steering.Seek;
import io.muster.core.value.steering.SeekPosition;
import io.muster.runtime.log.GroupBatch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What must hold of pauses, drains, pools and seeks. {@link OffsetChecks} adds that no member owns a partition while a seek commits it, and that
 * the next owner begins at the seek's offset.
 */
public final class SteeringChecks {
    /** The situations that a run must reach. */
    public enum Reached {
        PAUSES,
        DRAINS,
        POOLS_CHANGED,
        REPAIR_STEPS,
        SEEKS_DONE,
        SEEKS_CANCELLED,
        SEEKS_OF_AN_EMPTY_GROUP,
        SEEKS_THAT_WENT_BACK,
        SEEKS_COMMITTED_TWICE,
        PLANS_WITH_MOVES,
        LEADERS_KILLED_WHILE_A_SEEK_COMMITS,
        MEMBERS_REMOVED_BY_A_SEEK,
        PARTITIONS_PAUSED_IN_THE_END
    }

    private final SimulatedCluster cluster;
    private final Map<String, Integer> seen = new HashMap<>();
    private final Map<String, Set<TopicPartition>> held = new HashMap<>();

    /** By group: the latest seek that has decided on its offsets. */
    private final Map<String, Seek> decided = new HashMap<>();

    /** By seek id: the partitions whose new offset the broker has stored. */
    private final Map<String, Set<TopicPartition>> stored = new HashMap<>();

    public SteeringChecks(SimulatedCluster cluster) {
        this.cluster = cluster;
        Stream.of(Reached.values()).forEach(situation -> seen.put(Checks.label(situation), 0));
        cluster.checks().groups().observe(this::onApplied);
        cluster.checks().offsets().observeSeeks(this::onStored);
    }

    public Map<String, Integer> seen() {
        return seen;
    }

    public void count(Reached situation) {
        seen.merge(Checks.label(situation), 1, Integer::sum);
    }

    private void onApplied(GroupBatch batch, Group group) {
        batch.records().forEach(record -> follow(group, record));
        PoolChecks.always(group);
        assertThat(paused(group, partitions(group, MemberAssignments::target)))
                .as("paused partitions in the target of %s", group.id())
                .isEmpty();
        assertThat(paused(group, partitions(group, MemberAssignments::assigned)))
                .as("nobody is given a paused partition of %s", group.id())
                .isSubsetOf(held.getOrDefault(group.id(), Set.of()));
        held.put(group.id(), heldIn(group));
        assertThat(group.constraints().ofKind(Constraint.Kind.SEEK))
                .as("a seek's pause lasts as long as the seek, in %s", group.id())
                .hasSize(group.isSeeking() ? 1 : 0);
        assertThat(group.constraints().ofKind(Constraint.Kind.REPAIR))
                .as("a repair's pause lasts while its partition is taken, in %s", group.id())
                .hasSameSizeAs(group.repairs().recent().stream()
                        .filter(each -> each.stage() == Repair.Stage.TAKING)
                        .toList());
    }

    private void follow(Group group, GroupRecord record) {
        if (record instanceof CommonRecord.SeekSet set) {
            onSeek(group, set.seek());
        } else if (record instanceof CommonRecord.HistoryAppended appended) {
            HistoryEntry entry = appended.entry();
            if (entry.reason() == HistoryEntry.Reason.PAUSED) {
                count(Reached.PAUSES);
            } else if (entry.reason() == HistoryEntry.Reason.DRAINING) {
                count(Reached.DRAINS);
            } else if (entry.reason() == HistoryEntry.Reason.POOL_CHANGED) {
                count(Reached.POOLS_CHANGED);
            } else if (entry.reason() == HistoryEntry.Reason.REPAIRING) {
                count(Reached.REPAIR_STEPS);
            } else if (entry.detail().contains("a forced seek")) {
                count(Reached.MEMBERS_REMOVED_BY_A_SEEK);
            }
        }
    }

    private void onSeek(Group group, Seek seek) {
        switch (seek.stage()) {
            case COMMITTING -> {
                assertThat(stored.put(seek.request().id(), new HashSet<>()))
                        .as("%s decides on its offsets once", seek)
                        .isNull();
                seek.moves()
                        .forEach(move -> assertThat(move.to())
                                .as("where %s leads", seek)
                                .isEqualTo(expected(seek.request().position(), move.from())));
                decided.put(group.id(), seek);
            }
            case DONE -> {
                assertThat(stored.get(seek.request().id()))
                        .as("the offsets that the broker has stored of %s", seek)
                        .hasSize(seek.partitions().size());
                count(group.typed().isEmpty() ? Reached.SEEKS_OF_AN_EMPTY_GROUP : Reached.SEEKS_DONE);
            }
            case CANCELLED -> count(Reached.SEEKS_CANCELLED);
            case FAILED ->
                assertThat(seek.reason()).as("why %s has failed", seek).contains("no committed offset");
            default -> {}
        }
    }

    private static long expected(SeekPosition position, long from) {
        long wanted = switch (position.kind()) {
            case SKIP -> position.value() + 1;
            case OFFSET, TIME -> position.value();
            case EARLIEST -> PartitionLogs.EARLIEST;
            case LATEST -> PartitionLogs.END;
            case SHIFT -> from + position.value();
            case REWIND -> throw new AssertionError("the operator asks for no rewind");
        };
        return Math.max(PartitionLogs.EARLIEST, Math.min(wanted, PartitionLogs.END));
    }

    /** @param replaced the offset before it, if a member of Muster's has committed that */
    private void onStored(Committed offset, OptionalLong replaced) {
        Seek seek = decided.get(offset.groupId());
        assertThat(seek)
                .as("the log has the offsets before %s is stored", offset)
                .isNotNull();
        TopicPartition partition = new TopicPartition(
                offset.partition().topic(), offset.partition().partition());
        OffsetMove move = seek.moves().stream()
                .filter(each -> partition.equals(new TopicPartition(each.topic(), each.partition())))
                .findAny()
                .orElseThrow(() -> new AssertionError("nobody has asked for " + offset + ": " + seek));
        assertThat(offset.offset()).as("what %s commits", seek).isEqualTo(move.to());
        replaced.ifPresent(last -> assertThat(last)
                .as("%s starts from the last commit of %s", seek, partition)
                .isEqualTo(move.from()));
        if (!stored.get(seek.request().id()).add(partition)) {
            count(Reached.SEEKS_COMMITTED_TWICE);
        }
        if (move.to() < move.from()) {
            count(Reached.SEEKS_THAT_WENT_BACK);
        }
    }

    /** Once nothing goes wrong any more, no seek runs, exactly the paused partitions have no owner, and drained members have given way. */
    public void followed(Group group, Set<TopicPartition> all) {
        assertThat(group.seek().filter(Seek::isRunning))
                .as("a seek of %s in the end", group.id())
                .isEmpty();
        assertThat(group.repairs().recent())
                .as("repairs of %s in the end", group.id())
                .noneMatch(Repair::awaitsRevocation);
        Set<TopicPartition> expected = new HashSet<>(all);
        if (expected.removeAll(paused(group, all))) {
            count(Reached.PARTITIONS_PAUSED_IN_THE_END);
        }
        assertThat(heldIn(group)).as("what members of %s have", group.id()).isEqualTo(expected);
        Set<String> drained = group.constraints().draining();
        if (drained.size() < group.typed().members().size()) {
            drained.forEach(id -> assertThat(group.typed()
                            .find(id)
                            .orElseThrow()
                            .assignments(group)
                            .assigned()
                            .active()
                            .byKey())
                    .as("what the drained member %s has", id)
                    .isEmpty());
        }
    }

    private Set<TopicPartition> heldIn(Group group) {
        return partitions(group, shares -> shares.assigned().plus(shares.pendingRevocation()));
    }

    private Set<TopicPartition> partitions(Group group, Function<MemberAssignments, TaskAssignment> share) {
        Set<TopicPartition> partitions = new HashSet<>();
        for (GroupMember member : group.typed().members().all()) {
            Partitions<String> active = share.apply(member.assignments(group)).active();
            if (group.is(GroupType.STREAMS)) {
                partitions.addAll(cluster.topics().sources(member.id(), active));
            } else {
                active.forEach((topic, number) -> partitions.add(new TopicPartition(topic, number)));
            }
        }
        return partitions;
    }

    private static Set<TopicPartition> paused(Group group, Set<TopicPartition> partitions) {
        return partitions.stream()
                .filter(each -> group.constraints().pauses(each.topic(), each.partition()))
                .collect(Collectors.toSet());
    }
}
