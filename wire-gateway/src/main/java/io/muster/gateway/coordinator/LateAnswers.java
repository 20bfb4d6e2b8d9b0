package io.muster.gateway.coordinator;

import io.muster.core.GroupError;
import io.muster.core.Response;
import io.muster.session.CoordinatorAnswer;
import java.util.ArrayList;
import java.util.List;

/** Refusals that are collected under a lock and delivered after its release. */
final class LateAnswers {
    private final List<Runnable> answers = new ArrayList<>();

    void refuse(PendingRequest request, GroupError error, String message) {
        answers.add(() -> request.answer().accept(new CoordinatorAnswer.Decided(new Response.Refused(error, message))));
    }

    /** A request that was sent but not answered has an unknown outcome. */
    void unknown(PendingRequest request) {
        refuse(request, GroupError.NOT_COORDINATOR, "The leader of the group's shard was lost.");
    }

    void give() {
        answers.forEach(Runnable::run);
    }
}
