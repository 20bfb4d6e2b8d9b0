package io.muster.runtime;

import io.muster.core.state.Group;
import io.muster.core.state.GroupWeight;
import io.muster.core.value.TimerKey;
import io.muster.runtime.mailbox.GroupMailbox;
import java.util.Optional;

/** Looks into a leader's memory, for the simulation. */
public final class InspectedLeader {
    private InspectedLeader() {}

    /** The term that the leader serves, 0 if it serves none. */
    public static long term(ShardLeader leader) {
        return leader.leadership().map(Leadership::term).orElse(0L);
    }

    /** The group as the leader has it in memory; empty if it is not there, or a change of it is on its way. */
    public static Optional<Group> settledGroup(ShardLeader leader, String groupId) {
        return mailbox(leader, groupId)
                .filter(mailbox -> mailbox.isLoaded() && !mailbox.isInFlight())
                .map(GroupMailbox::group);
    }

    /** The weight that the leader has kept up for a {@link #settledGroup}. */
    public static GroupWeight weightOf(ShardLeader leader, String groupId) {
        return mailbox(leader, groupId).orElseThrow().groupWeight();
    }

    /** Whether the group has left the leader's memory, except for its timer. */
    public static boolean isEvicted(ShardLeader leader, String groupId) {
        return mailbox(leader, groupId).isEmpty()
                && leader.leadership()
                        .filter(current -> current.timers().isArmed(groupId, TimerKey.RELEASE))
                        .isPresent();
    }

    private static Optional<GroupMailbox> mailbox(ShardLeader leader, String groupId) {
        return leader.leadership().flatMap(current -> current.mailboxes().find(groupId));
    }
}
