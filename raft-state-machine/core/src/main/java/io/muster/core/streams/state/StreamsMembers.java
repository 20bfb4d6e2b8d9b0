package io.muster.core.streams.state;

import io.muster.core.collection.Counts;
import io.muster.core.collection.PersistentMap;
import io.muster.core.group.MemberIndex;
import io.muster.core.group.MemberIndex.Parts;
import io.muster.core.message.StreamsGroupRecord.CurrentSet;
import io.muster.core.message.StreamsGroupRecord.MemberSet;
import io.muster.core.message.StreamsGroupRecord.ShutdownExemptionSet;
import io.muster.core.message.StreamsGroupRecord.TaskOffsetsSet;
import io.muster.core.state.GroupMembers;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.member.Endpoint;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The members of a Streams group, with indexes derived from their records.
 *
 * @param offsets the last task offsets of each member that reported any
 * @param reported the same offsets by task, for each topology epoch: ids and sums of different topologies do not compare
 * @param topologyEpochs how many members have the topology of each epoch
 * @param holders who holds each task
 * @param endpoints the user endpoint of each member that has one
 * @param exempt the members that joined after the shutdown request
 */
public record StreamsMembers(
        MemberIndex<MemberSet, CurrentSet, TaskAssignment> index,
        PersistentMap<String, TaskOffsetsSet> offsets,
        PersistentMap<Integer, ReportedTasks> reported,
        Counts<Integer> topologyEpochs,
        TaskHolders holders,
        PersistentMap<String, Endpoint> endpoints,
        PersistentMap<String, ShutdownExemptionSet> exempt)
        implements GroupMembers<StreamsMember> {
    static final StreamsMembers NONE = new StreamsMembers(
            MemberIndex.empty(CurrentSet::atJoin, TaskAssignment.EMPTY),
            PersistentMap.empty(),
            PersistentMap.empty(),
            Counts.none(),
            TaskHolders.NONE,
            PersistentMap.empty(),
            PersistentMap.empty());

    @Override
    public int size() {
        return index.size();
    }

    @Override
    public Optional<StreamsMember> find(String memberId) {
        return index.find(memberId).map(this::member);
    }

    @Override
    public Optional<StreamsMember> findStatic(@Nullable String instanceId) {
        return index.findStatic(instanceId).map(this::member);
    }

    @Override
    public Optional<StreamsMember> first() {
        return index.first().map(this::member);
    }

    @Override
    public List<StreamsMember> all() {
        return index.all().stream().map(this::member).toList();
    }

    StreamsMembers with(MemberSet set) {
        String id = set.memberId();

        Endpoint endpoint = set.userEndpoint();
        return new StreamsMembers(
                index.withProfile(set),
                offsets,
                reportedUnder(id, set.topologyEpoch()),
                epochsWithout(id).add(set.topologyEpoch(), 1),
                holders,
                endpoint == null ? endpoints.without(id) : endpoints.with(id, endpoint),
                exempt);
    }

    StreamsMembers with(CurrentSet set) {
        String id = set.memberId();

        TaskHolders held = holders.replace(id, heldBy(id), set.assigned().plus(set.pendingRevocation()));
        return new StreamsMembers(index.withCurrent(set), offsets, reported, topologyEpochs, held, endpoints, exempt);
    }

    StreamsMembers withTarget(String id, TaskAssignment tasks) {
        return new StreamsMembers(
                index.withTarget(id, tasks), offsets, reported, topologyEpochs, holders, endpoints, exempt);
    }

    StreamsMembers with(TaskOffsetsSet set) {
        return new StreamsMembers(
                index,
                offsets.with(set.memberId(), set),
                replace(reported, epochOf(set.memberId()), offsetsOf(set.memberId()), set),
                topologyEpochs,
                holders,
                endpoints,
                exempt);
    }

    StreamsMembers with(ShutdownExemptionSet set) {
        var next = set.exempt() ? exempt.with(set.memberId(), set) : exempt.without(set.memberId());
        return new StreamsMembers(index, offsets, reported, topologyEpochs, holders, endpoints, next);
    }

    StreamsMembers without(String id) {
        return new StreamsMembers(
                index.without(id),
                offsets.without(id),
                reportedWithout(id),
                epochsWithout(id),
                holders.replace(id, heldBy(id), TaskAssignment.EMPTY),
                endpoints.without(id),
                exempt);
    }

    private StreamsMember member(Parts<MemberSet, CurrentSet, TaskAssignment> parts) {
        MemberSet profile = Objects.requireNonNull(parts.profile());
        return new StreamsMember(profile, parts.current(), parts.target(), offsetsOf(profile.memberId()));
    }

    TaskOffsetsSet offsetsOf(String id) {
        return offsets.find(id).orElseGet(() -> TaskOffsetsSet.none(id));
    }

    public ReportedTasks reported(int topologyEpoch) {
        return reported.find(topologyEpoch).orElse(ReportedTasks.NONE);
    }

    /** What counts towards the limit of task offsets in a group. */
    public long reportedCount() {
        return reported.values().stream().mapToLong(ReportedTasks::size).sum();
    }

    private PersistentMap<Integer, ReportedTasks> reportedUnder(String id, int topologyEpoch) {
        return topologyEpoch == epochOf(id)
                ? reported
                : replace(reportedWithout(id), topologyEpoch, TaskOffsetsSet.none(id), offsetsOf(id));
    }

    private PersistentMap<Integer, ReportedTasks> reportedWithout(String id) {
        return replace(reported, epochOf(id), offsetsOf(id), TaskOffsetsSet.none(id));
    }

    private static PersistentMap<Integer, ReportedTasks> replace(
            PersistentMap<Integer, ReportedTasks> all, int topologyEpoch, TaskOffsetsSet before, TaskOffsetsSet after) {
        ReportedTasks next = all.find(topologyEpoch).orElse(ReportedTasks.NONE).replace(before, after);
        return next.size() == 0 ? all.without(topologyEpoch) : all.with(topologyEpoch, next);
    }

    /** 0 until the member's profile is folded in, which may come after its offsets. */
    private int epochOf(String memberId) {
        return index.profile(memberId).map(MemberSet::topologyEpoch).orElse(0);
    }

    private Counts<Integer> epochsWithout(String memberId) {
        return index.profile(memberId)
                .map(profile -> topologyEpochs.add(profile.topologyEpoch(), -1))
                .orElse(topologyEpochs);
    }

    private TaskAssignment heldBy(String memberId) {
        CurrentSet current = index.current(memberId);
        return current.assigned().plus(current.pendingRevocation());
    }
}
