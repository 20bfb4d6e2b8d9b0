package io.muster.core;

import io.muster.core.claim.ClaimLogic;
import io.muster.core.consumer.ConsumerGroupLogic;
import io.muster.core.group.GroupLogic;
import io.muster.core.group.PoolRules;
import io.muster.core.load.Layout;
import io.muster.core.message.Arrival;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.ConsumerCommand;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.StreamsCommand;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.seek.SeekLogic;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.CommonEvolver;
import io.muster.core.state.Decision;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.MemberConnections;
import io.muster.core.streams.StreamsGroupLogic;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.steering.HypotheticalChange;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Decides on commands and evolves groups: the one entry to the core. Stateless and pure, so it may be shared by all shards.
 */
public final class GroupEngine {
    private final GroupTypes types;
    private final ClaimRules claims;

    public GroupEngine(
            GroupLogic<ConsumerCommand, ConsumerGroupRecord> consumer,
            GroupLogic<StreamsCommand, StreamsGroupRecord> streams,
            ClaimRules claims) {
        this.types = new GroupTypes(consumer, streams);
        this.claims = claims;
    }

    /** The engine with Muster's rules for consumer groups, Streams groups and claims. */
    public static GroupEngine create() {
        ClaimRules claims = new ClaimLogic();
        return new GroupEngine(new ConsumerGroupLogic(claims), new StreamsGroupLogic(claims), claims);
    }

    /** Decides on all arrivals in order, computing at most one new target. */
    public Decision decide(Group group, List<Arrival> arrivals, DecisionContext context) {
        return decide(group, arrivals, context, List.of());
    }

    /**
     * The steps of every decision. The arrivals change the members first, so that one target serves them all. Seeks and the types' own
     * work follow, because they wait for partitions that the members have just given up. Any of these steps may need the claim, which
     * therefore concludes after them. The remaining steps only record or read the result.
     *
     * @param storedHistory the group's history, oldest first; needed only if an arrival {@link #showsHistory shows it}
     */
    public Decision decide(
            Group group, List<Arrival> arrivals, DecisionContext context, List<HistoryEntry> storedHistory) {
        GroupDraft draft = new GroupDraft(group, context, this::evolve, storedHistory);
        Map<GroupType, SortedMap<Integer, Arrival>> accepted = new EnumMap<>(GroupType.class);
        accept(draft, arrivals, false, accepted);
        accepted.forEach((type, some) -> types.of(type).conclude(draft, some));
        if (draft.group().isSeeking()) {
            new SeekLogic(claims, types.of(draft.group()).orElseThrow(), draft).advance();
        }
        types.advance(draft, arrivals);
        claims.conclude(draft, arrivals);
        draft.endRebalanceIfStable();
        MemberConnections.recordAnswered(draft, arrivals);
        GroupTenant.keep(draft, arrivals);
        accept(draft, arrivals, true, accepted);
        return draft.decision(arrivals);
    }

    /** The group after this record. */
    public Group evolve(Group group, GroupRecord record) {
        Group next = switch (record) {
            case ConsumerGroupRecord consumer ->
                group.withTyped(types.consumer().evolve(group.typed(), consumer));
            case StreamsGroupRecord streams -> group.withTyped(types.streams().evolve(group.typed(), streams));
            case CommonRecord common -> CommonEvolver.evolve(group, common);
        };
        return record instanceof GroupRecord.OfRemoval removal
                ? next.withCommitConnections(next.commitConnections().without(removal.memberId()))
                        .withSessionRemainders(next.sessionRemainders().without(removal.memberId()))
                : next;
    }

    SortedMap<String, TaskAssignment> targetIf(Group group, DecisionContext context, HypotheticalChange hypothesis) {
        return types.of(group).orElseThrow().targetIf(new GroupDraft(group, context, this::evolve), hypothesis);
    }

    Layout layout(Group group, DecisionContext context) {
        return types.of(group).orElseThrow().layout(new GroupDraft(group, context, this::evolve));
    }

    PoolRules.Work poolWork(Group group, DecisionContext context) {
        return types.of(group).orElseThrow().poolWork(new GroupDraft(group, context, this::evolve));
    }

    List<GroupMember> holders(Group group, BiPredicate<String, Integer> partitions) {
        return types.of(group).orElseThrow().steering().holders(group, partitions);
    }

    /** Whether a decision on the command needs the group's stored history. */
    public static boolean showsHistory(Command command) {
        return command instanceof OperatorCommand.Inspect || command instanceof OperatorCommand.History;
    }

    /** Such a command is answered last, so that it never sees an intermediate state. Configs are read in order of arrival. */
    private static boolean readsFinalState(Command command) {
        return command instanceof GroupCommand.Describe || showsHistory(command);
    }

    /** Commits are checked by the claim, after their group type has validated them. */
    private static boolean refuseIfLate(GroupDraft draft, int index, Arrival arrival) {
        boolean late = arrival.command() instanceof MemberRequest request
                && !(request instanceof CommitCommand)
                && MemberConnections.isSuperseded(draft, request, arrival.arrivedAtMillis());
        if (late) {
            draft.refuse(index, GroupError.CONNECTION_SUPERSEDED, "The member has moved to a newer connection.");
        }
        return late;
    }

    /** @param reading true to handle the read-only arrivals, false to handle the others */
    private void accept(
            GroupDraft draft,
            List<Arrival> arrivals,
            boolean reading,
            Map<GroupType, SortedMap<Integer, Arrival>> accepted) {
        for (int index = 0; index < arrivals.size(); index++) {
            Arrival arrival = arrivals.get(index);
            if (readsFinalState(arrival.command()) == reading && !refuseIfLate(draft, index, arrival)) {
                int place = index;
                new Dispatch(types, claims, draft, index, arrival)
                        .run()
                        .ifPresent(logic -> accepted.computeIfAbsent(logic.type(), type -> new TreeMap<>())
                                .put(place, arrival));
            }
        }
    }
}
