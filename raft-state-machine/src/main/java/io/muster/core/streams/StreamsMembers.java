package io.muster.core.streams;

import io.muster.core.collection.PersistentMap;
import io.muster.core.group.Counts;
import io.muster.core.group.MemberIndex;
import io.muster.core.group.MemberIndex.Parts;
import io.muster.core.message.StreamsGroupRecord.CurrentSet;
import io.muster.core.message.StreamsGroupRecord.MemberSet;
import io.muster.core.message.StreamsGroupRecord.TaskOffsetsSet;
import io.muster.core.state.GroupMembers;
import io.muster.core.value.Endpoint;
import io.muster.core.value.TaskAssignment;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The members of a Streams group, with indexes derived from their records.
 *
 * @param offsets the last task offsets of each member that reported any
 * @param reported the same offsets by task
 * @param topologyEpochs how many members have the topology of each epoch
 * @param holders who holds each task
 * @param endpoints the user endpoint of each member that has one
 * @param reconciled how many members have exactly their target, by member epoch
 */
record StreamsMembers(
        MemberIndex<MemberSet, CurrentSet, TaskAssignment> index,
        PersistentMap<String, TaskOffsetsSet> offsets,
        ReportedTasks reported,
        Counts<Integer> topologyEpochs,
        TaskHolders holders,
        PersistentMap<String, Endpoint> endpoints,
        Counts<Integer> reconciled)
        implements GroupMembers<StreamsMember> {
    static final StreamsMembers NONE = new StreamsMembers(
            MemberIndex.empty(),
            PersistentMap.empty(),
            ReportedTasks.NONE,
            Counts.none(),
            TaskHolders.NONE,
            PersistentMap.empty(),
            Counts.none());

    @Override
    public int size() {
        return index.size();
    }

    @Override
    public Optional<StreamsMember> find(String memberId) {
        return index.find(memberId).map(this::member);
    }

    @Override
    public Optional<StreamsMember> findStatic(String instanceId) {
        return index.findStatic(instanceId).map(this::member);
    }

    @Override
    public List<StreamsMember> all() {
        return index.all().stream().map(this::member).toList();
    }

    /** Whether every member has exactly what the target of this epoch gives it. */
    boolean areReconciledTo(int assignmentEpoch) {
        return reconciled.byKey().find(assignmentEpoch).orElse(0) == size();
    }

    StreamsMembers with(MemberSet set) {
        String id = set.memberId();
        var next = index.withProfile(set);
        Endpoint endpoint = set.userEndpoint();
        return new StreamsMembers(
                next,
                offsets,
                reported,
                epochsWithout(id).plus(List.of(set.topologyEpoch())),
                holders,
                endpoint == null ? endpoints.without(id) : endpoints.with(id, endpoint),
                recounted(id, next));
    }

    StreamsMembers with(CurrentSet set) {
        String id = set.memberId();
        var next = index.withCurrent(set);
        TaskHolders held = holders.replace(id, heldBy(id), set.assigned().plus(set.pendingRevocation()));
        return new StreamsMembers(next, offsets, reported, topologyEpochs, held, endpoints, recounted(id, next));
    }

    StreamsMembers withTarget(String id, TaskAssignment tasks) {
        var next = index.withTarget(id, tasks);
        return new StreamsMembers(next, offsets, reported, topologyEpochs, holders, endpoints, recounted(id, next));
    }

    StreamsMembers with(TaskOffsetsSet set) {
        return new StreamsMembers(
                index,
                offsets.with(set.memberId(), set),
                reported.replace(offsetsOf(set.memberId()), set),
                topologyEpochs,
                holders,
                endpoints,
                reconciled);
    }

    StreamsMembers without(String id) {
        var next = index.without(id);
        return new StreamsMembers(
                next,
                offsets.without(id),
                reported.replace(offsetsOf(id), TaskOffsetsSet.none(id)),
                epochsWithout(id),
                holders.replace(id, heldBy(id), TaskAssignment.EMPTY),
                endpoints.without(id),
                recounted(id, next));
    }

    private Counts<Integer> recounted(String id, MemberIndex<MemberSet, CurrentSet, TaskAssignment> next) {
        return reconciled.minus(reconciledEpoch(id, index)).plus(reconciledEpoch(id, next));
    }

    private List<Integer> reconciledEpoch(String id, MemberIndex<MemberSet, CurrentSet, TaskAssignment> in) {
        return in.find(id)
                .map(this::member)
                .filter(member -> member.isReconciledTo(member.epoch()))
                .map(member -> List.of(member.epoch()))
                .orElse(List.of());
    }

    private StreamsMember member(Parts<MemberSet, CurrentSet, TaskAssignment> parts) {
        MemberSet profile = Objects.requireNonNull(parts.profile());
        CurrentSet current = parts.current();
        TaskAssignment target = parts.target();
        String id = profile.memberId();
        return new StreamsMember(
                profile,
                current == null ? CurrentSet.atJoin(id) : current,
                target == null ? TaskAssignment.EMPTY : target,
                offsetsOf(id));
    }

    TaskOffsetsSet offsetsOf(String id) {
        return offsets.find(id).orElseGet(() -> TaskOffsetsSet.none(id));
    }

    private Counts<Integer> epochsWithout(String memberId) {
        return index.profile(memberId)
                .map(profile -> topologyEpochs.minus(List.of(profile.topologyEpoch())))
                .orElse(topologyEpochs);
    }

    private TaskAssignment heldBy(String memberId) {
        return index.current(memberId)
                .map(current -> current.assigned().plus(current.pendingRevocation()))
                .orElse(TaskAssignment.EMPTY);
    }
}
