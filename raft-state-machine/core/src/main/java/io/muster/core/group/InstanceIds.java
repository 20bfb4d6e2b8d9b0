package io.muster.core.group;

import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.MemberConnections;
import io.muster.core.value.GroupError;
import java.util.Optional;

/**
 * Decides whether a join may take the instance id of a static member. Kafka allows that only after a temporary leave, so a client that
 * was killed is refused until its session ends. Muster also allows it once the member has closed its connection and not come back
 * (ADR 4).
 */
public final class InstanceIds {
    private InstanceIds() {}

    /** Whether a static member has left for a while, or has closed its connection. */
    public static boolean isAway(GroupDraft draft, GroupMember member) {
        return member.hasLeftTemporarily()
                || MemberConnections.disconnectedAtMillis(draft, member.id()).isPresent();
    }

    /** The owner itself joins again if the response to its join was lost, as in a change of leader. */
    static Optional<Refused> refusal(GroupDraft draft, MemberHeartbeat join) {
        return draft.group()
                .typed()
                .findStatic(join.instanceId())
                .filter(owner -> !owner.id().equals(join.memberId()))
                .filter(owner -> !owner.hasLeftTemporarily() && !owner.isClassic())
                .flatMap(owner -> refusal(draft, join, owner));
    }

    /** A live client closes its connection too, after a request timeout for example. Then its next heartbeat proves that it lives. */
    private static Optional<Refused> refusal(GroupDraft draft, MemberHeartbeat join, GroupMember owner) {
        Optional<Long> closedAtMillis = MemberConnections.disconnectedAtMillis(draft, owner.id());
        if (closedAtMillis.isEmpty()) {
            return Refused.because(
                    GroupError.UNRELEASED_INSTANCE_ID,
                    "Static member " + join.memberId() + " with instance id " + join.instanceId()
                            + " cannot join the group because the instance id is owned by " + owner.id()
                            + " member.");
        }
        long graceMillis = Disconnects.returnMillis(draft);
        if (owner.isOfSameProcess(join)
                || !draft.clock()
                        .isBefore(Disconnects.countsFromMillis(draft.memory(), closedAtMillis.get()) + graceMillis)) {
            return Optional.empty();
        }
        return Refused.because(
                GroupError.COORDINATOR_LOAD_IN_PROGRESS,
                "Member " + owner.id() + " with instance id " + join.instanceId()
                        + " has closed its connection, and has " + graceMillis + " ms to reconnect.");
    }
}
