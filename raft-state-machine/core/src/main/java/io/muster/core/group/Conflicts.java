package io.muster.core.group;

import static io.muster.core.value.GroupError.COORDINATOR_NOT_AVAILABLE;
import static io.muster.core.value.GroupError.INCONSISTENT_GROUP_PROTOCOL;
import static io.muster.core.value.GroupError.INVALID_CONFIG;
import static io.muster.core.value.GroupError.INVALID_REQUEST;
import static io.muster.core.value.GroupError.NON_EMPTY_GROUP;

import io.muster.core.limit.ShellCommand;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.Group;
import io.muster.core.state.GroupMember;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.GroupError;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The table of the states of a group that rule an operation out (ADR 23). The steering reference has it for operators. */
public final class Conflicts {
    public enum Operation {
        PAUSE,
        DRAIN,
        SEEK,
        FREEZE,
        SET_POOL,
        DELETE_POOL,
        DELETE_GROUP,
        DELETE_OFFSETS,
        RELEASE,
        /** The return of a classic group to the brokers, other than by a release. */
        DOWNGRADE,
        /** The join of a member that would send an adopted group back to the brokers. Its sentences are left open for the reason. */
        JOIN_NEEDING_BROKERS,
        /** What Muster moves of its own accord, for load or for a repair. Its sentences are clauses, and checking it costs O(members). */
        MOVE
    }

    enum State {
        FROZEN,
        PAUSED,
        DRAINED,
        POOLED,
        SEEKING,
        MIGRATING,
        MIXED_ASSIGNORS,
        MEMBER_AWAY,
        REBALANCING;

        boolean holdsFor(Group group) {
            TypedGroup typed = group.typed();
            return switch (this) {
                case FROZEN -> group.freeze().isFrozen();
                case PAUSED -> group.constraints().hasPauses();
                case DRAINED -> group.constraints().hasDrains();
                case POOLED -> !group.pools().isEmpty();
                case SEEKING -> group.isSeeking();
                case MIGRATING -> typed.migration().isUnderWay();
                case MIXED_ASSIGNORS -> !typed.hasCommonProtocol() && !typed.hasModernMembers();
                case MEMBER_AWAY -> typed.members().all().stream().anyMatch(GroupMember::hasLeftTemporarily);
                case REBALANCING ->
                    typed.groupEpoch() != typed.assignmentEpoch()
                            || !typed.members().all().stream()
                                    .allMatch(member -> member.isReconciledTo(typed.groupEpoch()));
            };
        }
    }

    /** @param sentence from the group's id */
    record Conflict(State state, GroupError error, UnaryOperator<String> sentence) {}

    private static final Conflict FROZEN =
            invalid(State.FROZEN, id -> "Group " + id + " is frozen, so no work may move. Thaw it first.");
    private static final Conflict MIGRATING =
            invalid(State.MIGRATING, id -> "Group " + id + " is moving between Muster and the brokers.");
    private static final Conflict SEEKING = new Conflict(
            State.SEEKING,
            NON_EMPTY_GROUP,
            id -> "A seek is under way in group " + id + ". Wait for its end, or cancel it.");
    private static final Conflict MIXED_ASSIGNORS = new Conflict(
            State.MIXED_ASSIGNORS,
            INCONSISTENT_GROUP_PROTOCOL,
            _ ->
                    "The members have no assignor in common, so the brokers would refuse some of them. Finish their roll first.");

    private Conflicts() {}

    /** The table. The first conflict that holds is the one reported. */
    static List<Conflict> of(Operation operation) {
        return switch (operation) {
            case PAUSE, DELETE_POOL -> List.of(MIGRATING);
            case DRAIN -> List.of(MIGRATING, FROZEN);
            case SEEK -> List.of(MIGRATING, SEEKING);
            case FREEZE ->
                List.of(
                        invalid(
                                State.DRAINED,
                                id -> "Group " + id
                                        + " has drained members, and a freeze would keep work from leaving them."
                                        + " Stop them first, or run `muster members undrain`."),
                        invalid(
                                State.POOLED,
                                id -> "Group " + id
                                        + " has pools, and a freeze would give newcomers work that is not their pool's. Delete the pools first."));
            case SET_POOL -> List.of(FROZEN, MIGRATING);
            case DELETE_GROUP -> List.of(SEEKING);
            // The claim would have to leave, and the seek needs it.
            case DELETE_OFFSETS -> List.of(new Conflict(State.SEEKING, COORDINATOR_NOT_AVAILABLE, SEEKING.sentence()));
            case RELEASE -> List.of(MIXED_ASSIGNORS, SEEKING);
            case DOWNGRADE ->
                List.of(
                        lostAtBrokers(State.FROZEN),
                        lostAtBrokers(State.PAUSED),
                        lostAtBrokers(State.DRAINED),
                        lostAtBrokers(State.POOLED),
                        new Conflict(State.MIXED_ASSIGNORS, INVALID_CONFIG, MIXED_ASSIGNORS.sentence()));
            case JOIN_NEEDING_BROKERS ->
                List.of(
                        new Conflict(State.POOLED, INCONSISTENT_GROUP_PROTOCOL, _ -> "The group has pools"),
                        new Conflict(State.PAUSED, INCONSISTENT_GROUP_PROTOCOL, _ -> "The group is paused"));
            case MOVE ->
                List.of(
                        invalid(State.FROZEN, _ -> "the group is frozen"),
                        invalid(State.SEEKING, _ -> "a seek is under way"),
                        invalid(State.MIGRATING, _ -> "the group is changing its protocol"),
                        invalid(State.MEMBER_AWAY, _ -> "a static member is away"),
                        invalid(State.REBALANCING, _ -> "the group is rebalancing"));
        };
    }

    /** Why the group's state rules the operation out; empty if it does not. */
    public static Optional<Refused> refusal(Operation operation, Group group) {
        return of(operation).stream()
                .filter(conflict -> conflict.state().holdsFor(group))
                .findFirst()
                .map(conflict ->
                        new Refused(conflict.error(), conflict.sentence().apply(group.id())));
    }

    public static boolean allow(Operation operation, Group group) {
        return of(operation).stream().noneMatch(conflict -> conflict.state().holdsFor(group));
    }

    private static Conflict invalid(State state, UnaryOperator<String> sentence) {
        return new Conflict(state, INVALID_REQUEST, sentence);
    }

    private static Conflict lostAtBrokers(State state) {
        return new Conflict(
                state,
                INVALID_CONFIG,
                id -> "The brokers cannot keep the group's pauses, drains, pools or freeze. End those first, or run: "
                        + ShellCommand.of("muster groups release", id));
    }
}
