package io.muster.gateway;

import io.muster.core.limit.RefusalCause;
import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.coordinator.FakeCoordinator;
import java.util.concurrent.CompletableFuture;

/** A coordinator without groups. */
public class NoGroups extends FakeCoordinator {
    @Override
    public CompletableFuture<Response> submit(Command command) {
        return CompletableFuture.completedFuture(new Response.Refused(
                GroupError.GROUP_ID_NOT_FOUND, RefusalCause.Other.NO_SUCH_GROUP.withMessage("Group not found.")));
    }

    @Override
    public boolean owns(String groupId) {
        return false;
    }
}
