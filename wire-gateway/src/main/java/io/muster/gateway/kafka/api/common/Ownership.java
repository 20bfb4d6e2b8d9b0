package io.muster.gateway.kafka.api.common;

import io.muster.gateway.coordinator.Coordinator;

/** Whether a request about a group is Muster's to handle. */
public final class Ownership {
    private Ownership() {}

    /** While it is not known whether the group is owned, the coordinator is asked. */
    public static boolean mayBeOwned(Coordinator coordinator, String groupId) {
        return !coordinator.ownershipKnown(groupId) || coordinator.owns(groupId);
    }

    /** Like {@link #mayBeOwned}, but does not wait for a leader: while the group's owner is unknown, the broker answers. */
    public static boolean isForCoordinator(Coordinator coordinator, String groupId) {
        return coordinator.owns(groupId) || (!coordinator.ownershipKnown(groupId) && coordinator.hasLeader(groupId));
    }
}
