package io.muster.core.group;

import io.muster.core.load.Layout;
import io.muster.core.message.Arrival;
import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.GroupInspection.Wait;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.OperatorCommand;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.GroupType;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.steering.HypotheticalChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Decides on and evolves the type-specific part of a group. One implementation per {@link GroupType}.
 *
 * @param <C> the commands specific to this type
 * @param <R> the records of this type
 */
public interface GroupLogic<C extends Command, R extends GroupRecord> {
    GroupType type();

    /**
     * Handles a command up to the point where it needs a new target: validates it, changes members, or defers it. A heartbeat may
     * address a group of any type; other commands always address one of this type. {@link #conclude} sends the replies that depend on
     * the assignment.
     */
    void accept(GroupDraft draft, int index, Arrival arrival, C command);

    /** Removes members of a group of this type, and answers with one result per member. */
    void removeMembers(GroupDraft draft, int index, GroupCommand.RemoveMembers command);

    /** Prepares to give the group back to the brokers. Returns whether that is all; if not, the claim has to leave. */
    default boolean beginRelease(GroupDraft draft) {
        return false;
    }

    /** A member of another type is about to join. It is refused if this group still exists afterwards. */
    default void onJoinOfOtherType(GroupDraft draft) {}

    /** Why this group cannot have these valid changes of its configs now; empty if it can. */
    default Optional<String> validateConfigs(GroupDraft draft, Map<String, Optional<String>> changes) {
        return Optional.empty();
    }

    /** The sampler has found a partition stalled. */
    default void onStall(GroupDraft draft, OperatorCommand.RepairStall stall) {}

    /** The sampler has found that a stalled partition's offset has changed. */
    default void onStallEnded(GroupDraft draft, OperatorCommand.EndRepair end) {}

    /** Sets and ends an operator's constraints on groups of this type. */
    Steering steering();

    /** Ends the group's freeze if it has one, and answers. */
    void thaw(GroupDraft draft, int index);

    /** See {@code GroupSnapshot.targetIf}. It ignores a freeze, and the draft is thrown away afterwards. */
    SortedMap<String, TaskAssignment> targetIf(GroupDraft draft, HypotheticalChange hypothesis);

    /** See {@code GroupSnapshot.layout}. The draft is thrown away afterwards. */
    Layout layout(GroupDraft draft);

    /** What the group's pools divide. */
    PoolRules.Work poolWork(GroupDraft draft);

    /** Why the assignor that the members have chosen rules out assignment by load; empty if it does not. Costs O(members). */
    default String loadConflict(GroupDraft draft) {
        return "";
    }

    /** The topics have changed on the brokers. The group's epoch follows with the next heartbeat. */
    default void onTopicsChanged(GroupDraft draft) {}

    /** The group's configs changed. */
    default void onConfigsChanged(GroupDraft draft) {}

    /** A gateway reports a closed connection of a member, which may be gone or have a newer one. */
    void onConnectionClosed(GroupDraft draft, GroupCommand.ConnectionClosed closed, long arrivedAtMillis);

    /** A timer of the group fired, which may be out of date; members whose time is up are removed in {@link #conclude}. */
    default void onTimer(GroupDraft draft, InternalCommand.TimerFired fired) {}

    /** A background computation of the target has finished. */
    void onTargetComputed(GroupDraft draft, InternalCommand.TargetComputed computed);

    /** A new leader loaded the group: arms its timers. */
    void onLoaded(GroupDraft draft);

    /**
     * Called once after all arrivals of a decision: computes a target if one is due, reconciles the members that sent heartbeats
     * and answers them.
     */
    void conclude(GroupDraft draft, SortedMap<Integer, Arrival> accepted);

    /**
     * Takes the next steps of the work that this type does by itself. Called after {@link #conclude} in every decision, also for a group
     * that does not exist or has another type, so that the work ends with its group. Must cost O(1) at rest.
     */
    default void advance(GroupDraft draft, List<Arrival> arrivals) {}

    /** The brokers have answered an operation, which may be one that {@link #advance} began. Called for any group, as that method is. */
    default void onReport(GroupDraft draft, InternalCommand.BrokersAnswered report) {}

    /** Removes these members, and raises the group epoch once if there are any. */
    void remove(GroupDraft draft, List<GroupMember> members, HistoryEntry.Reason reason, String detail);

    /** Removes all members. Someone else may have owned the group, so they must rejoin and fetch offsets again. */
    void removeAll(GroupDraft draft, String detail);

    /** The group's part after this record. */
    TypedGroup evolve(TypedGroup group, R record);

    /** Describes a group of this type. */
    GroupDescription describe(Group group, DecisionContext context);

    /** The group as Kafka's clients see it. */
    default GroupDescription describeToClient(GroupDraft draft) {
        return describe(draft.group(), draft.context());
    }

    /** What the group waits for, one sentence each for an operator; empty if nothing. */
    default List<Wait> describeWaits(Group group, DecisionContext context) {
        return List.of();
    }
}
