package io.muster.gateway.coordinator;

import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.session.CoordinatorAnswer;
import java.util.Map;
import java.util.TreeMap;

/** Refusals that are collected under a lock and delivered after its release, in the order of their requests. */
final class DeferredRefusals {
    private final Map<Long, Runnable> answers = new TreeMap<>();

    void refuse(PendingRequest request, GroupError error, String message) {
        answers.put(
                request.number(),
                () -> request.answer().accept(new CoordinatorAnswer.Decided(new Response.Refused(error, message))));
    }

    /** A request that was sent but not answered has an unknown outcome. */
    void unknown(PendingRequest request) {
        refuse(request, GroupError.NOT_COORDINATOR, "The leader of the group's shard was lost.");
    }

    void deliver() {
        answers.values().forEach(Runnable::run);
    }
}
