package io.muster.core.message;

import io.muster.core.collection.Partitions;
import io.muster.core.value.Bytes;
import io.muster.core.value.assignment.FormerTasks;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.member.Endpoint;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyVersion;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Facts about a Streams group. */
public sealed interface StreamsGroupRecord extends GroupRecord {
    /**
     * The group's epochs and other group-wide state.
     *
     * @param assignedAtMillis when the last target was computed, milliseconds since 1970; 0 if the next one need not wait
     * @param validatedTopologyEpoch epoch of the topology in force if it fits the topics, -1 if it does not
     * @param topologyInForce the epoch of the topology that tasks are assigned from, which is an older one until the current one is ready;
     *     -1 before the first member joins
     * @param numStandbyReplicas the number of standby replicas that the group epoch was raised with
     * @param assignmentConfigs other configs of the assignment that the group epoch was raised with, see
     *     {@code GroupConfigs.ofAssignment}
     * @param shutdownMemberId the member that asked all to shut down, empty if that concerns no member any more
     */
    record GroupSet(
            int groupEpoch,
            int assignmentEpoch,
            long assignedAtMillis,
            int validatedTopologyEpoch,
            int topologyInForce,
            int numStandbyReplicas,
            SortedMap<String, String> assignmentConfigs,
            String shutdownMemberId)
            implements StreamsGroupRecord {
        public GroupSet {
            assignmentConfigs = Collections.unmodifiableSortedMap(new TreeMap<>(assignmentConfigs));
        }

        public GroupSet withShutdownMemberId(String memberId) {
            return new GroupSet(
                    groupEpoch,
                    assignmentEpoch,
                    assignedAtMillis,
                    validatedTopologyEpoch,
                    topologyInForce,
                    numStandbyReplicas,
                    assignmentConfigs,
                    memberId);
        }

        /** Both epochs rise by one. */
        public GroupSet withNextEpochs() {
            return new GroupSet(
                    groupEpoch + 1,
                    assignmentEpoch + 1,
                    assignedAtMillis,
                    validatedTopologyEpoch,
                    topologyInForce,
                    numStandbyReplicas,
                    assignmentConfigs,
                    shutdownMemberId);
        }

        /** The group has no topology any more. */
        public GroupSet withoutTopology() {
            return new GroupSet(
                    groupEpoch,
                    assignmentEpoch,
                    assignedAtMillis,
                    -1,
                    -1,
                    numStandbyReplicas,
                    assignmentConfigs,
                    shutdownMemberId);
        }

        /** The target of this group epoch is in force from now on. */
        public GroupSet assignedAt(int epoch, long millis) {
            return new GroupSet(
                    groupEpoch,
                    epoch,
                    millis,
                    validatedTopologyEpoch,
                    topologyInForce,
                    numStandbyReplicas,
                    assignmentConfigs,
                    shutdownMemberId);
        }
    }

    /** A topology as its members sent it. The group's is that of the current version, or else the one with the highest epoch. */
    record TopologySet(Topology topology) implements StreamsGroupRecord {}

    /** Deletes an unused topology and its description. */
    record TopologyForgotten(int topologyEpoch) implements StreamsGroupRecord {}

    /** The textual description that a member pushed for the topology of this epoch. */
    record TopologyDescriptionSet(int topologyEpoch, Bytes description) implements StreamsGroupRecord {}

    /** A version or a proposal. It outlasts the members, also while the group is empty. */
    record TopologyVersionSet(TopologyVersion version) implements StreamsGroupRecord {}

    /** Deletes a {@link TopologyVersionSet}. */
    record TopologyVersionForgotten(int number) implements StreamsGroupRecord {}

    /**
     * The matches of all source patterns. They are one record, because each record has the topologies indexed anew.
     *
     * @param matches by pattern, the topics that match it and that the resolving member is allowed to describe
     */
    record SourcePatternsSet(SortedMap<String, SortedSet<String>> matches) implements StreamsGroupRecord {
        public SourcePatternsSet {
            TreeMap<String, SortedSet<String>> copy = new TreeMap<>(matches);
            copy.replaceAll((pattern, topics) -> Collections.unmodifiableSortedSet(new TreeSet<>(topics)));
            matches = Collections.unmodifiableSortedMap(copy);
        }
    }

    /** The metadata that a member reported. */
    record MemberSet(
            Details details,
            int topologyEpoch,
            String processId,
            @Nullable Endpoint userEndpoint,
            SortedMap<String, String> clientTags)
            implements StreamsGroupRecord, MemberProfile {
        public MemberSet {
            clientTags = Collections.unmodifiableSortedMap(new TreeMap<>(clientTags));
        }

        /** The same profile with other details. */
        public MemberSet withDetails(Details next) {
            return new MemberSet(next, topologyEpoch, processId, userEndpoint, clientTags);
        }
    }

    /** The last task offsets that a member reported. */
    record TaskOffsetsSet(String memberId, List<TaskOffset> offsets, List<TaskOffset> endOffsets)
            implements StreamsGroupRecord, GroupRecord.OfMember {
        public TaskOffsetsSet {
            offsets = List.copyOf(offsets);
            endOffsets = List.copyOf(endOffsets);
        }

        /** The offsets of a member that has reported none. */
        public static TaskOffsetsSet none(String memberId) {
            return new TaskOffsetsSet(memberId, List.of(), List.of());
        }
    }

    /** Whether the member joined after the group's shutdown request, which is therefore not for it. It is cleared before a {@link MemberRemoved}, which leaves it. */
    record ShutdownExemptionSet(String memberId, boolean exempt) implements StreamsGroupRecord, GroupRecord.OfMember {}

    /** The member is gone, with all that was recorded under its id. */
    record MemberRemoved(String memberId) implements StreamsGroupRecord, GroupRecord.OfRemoval {}

    /**
     * The tasks that the members of a process held when they left. It outlasts the members, also while the group is empty.
     *
     * @param members in the order in which they left; not empty
     * @param returned whether a member of the process has joined since
     */
    record FormerProcessSet(String processId, List<FormerTasks> members, boolean returned)
            implements StreamsGroupRecord {
        public FormerProcessSet {
            members = List.copyOf(members);
        }
    }

    /** Deletes a {@link FormerProcessSet}. */
    record FormerProcessForgotten(String processId) implements StreamsGroupRecord {}

    /** The member's target assignment. */
    record TargetSet(String memberId, TaskAssignment tasks) implements StreamsGroupRecord, GroupRecord.OfMember {}

    /**
     * The member's epoch and current assignment.
     *
     * @param heldSince all its assigned and revoking active tasks, by the member epoch at which it received them (KIP-1251); empty if
     *     that is not known, as in records from below feature level 6
     */
    record CurrentSet(
            String memberId,
            int memberEpoch,
            int previousMemberEpoch,
            TaskAssignment assigned,
            TaskAssignment pendingRevocation,
            SortedMap<Integer, Partitions<String>> heldSince)
            implements StreamsGroupRecord, CurrentAssignment {
        public CurrentSet {
            heldSince = heldSince.isEmpty()
                    ? Collections.emptySortedMap()
                    : Collections.unmodifiableSortedMap(new TreeMap<>(heldSince));
        }

        /** Without the epochs of its tasks. */
        public CurrentSet(
                String memberId,
                int memberEpoch,
                int previousMemberEpoch,
                TaskAssignment assigned,
                TaskAssignment pendingRevocation) {
            this(memberId, memberEpoch, previousMemberEpoch, assigned, pendingRevocation, Collections.emptySortedMap());
        }

        /** The empty assignment of a joining member. */
        public static CurrentSet atJoin(String memberId) {
            return new CurrentSet(memberId, 0, 0, TaskAssignment.EMPTY, TaskAssignment.EMPTY);
        }

        @Override
        public boolean isRevoking() {
            return !pendingRevocation.isEmpty();
        }

        @Override
        public boolean isEmpty() {
            return assigned.isEmpty() && pendingRevocation.isEmpty();
        }

        @Override
        public CurrentSet afterTemporaryLeave() {
            return new CurrentSet(
                    memberId,
                    MemberHeartbeat.TEMPORARY_LEAVE_EPOCH,
                    previousMemberEpoch,
                    assigned,
                    TaskAssignment.EMPTY,
                    heldSinceOf(assigned.active()));
        }

        public CurrentSet withHeldSince(SortedMap<Integer, Partitions<String>> since) {
            return new CurrentSet(memberId, memberEpoch, previousMemberEpoch, assigned, pendingRevocation, since);
        }

        /** A new map with the part of {@link #heldSince} that is about these tasks. */
        public SortedMap<Integer, Partitions<String>> heldSinceOf(Partitions<String> tasks) {
            TreeMap<Integer, Partitions<String>> since = new TreeMap<>();
            heldSince.forEach((epoch, held) -> since.put(epoch, held.intersect(tasks)));
            since.values().removeIf(Partitions::isEmpty);
            return since;
        }
    }
}
