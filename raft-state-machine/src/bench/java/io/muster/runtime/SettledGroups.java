package io.muster.runtime;

/** Looks into a leader's memory, on its thread. */
public final class SettledGroups {
    private SettledGroups() {}

    /** Whether the leader has the group in memory, and no change of it is on its way. */
    public static boolean isSettled(ShardLeader leader, String groupId) {
        return leader.leadership()
                .flatMap(current -> current.mailboxes().find(groupId))
                .filter(mailbox -> mailbox.isLoaded() && !mailbox.isInFlight())
                .isPresent();
    }
}
