package io.muster.gateway.kafka.api;

import io.muster.gateway.coordinator.FakeCoordinator;

/** A coordinator that owns the group {@code g} only. */
public abstract class GroupOwner extends FakeCoordinator {
    @Override
    public boolean owns(String groupId) {
        return groupId.equals("g");
    }
}
