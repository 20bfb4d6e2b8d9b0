package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.api.common.MemberRequests;
import io.muster.gateway.kafka.offsets.OffsetRequests;
import java.util.concurrent.CompletableFuture;

/** Handles leave heartbeats. Clients send them only once, so the gateway shortens the session if one may be lost. */
final class LeaveHeartbeats {
    private final Coordinator coordinator;

    LeaveHeartbeats(Coordinator coordinator) {
        this.coordinator = coordinator;
    }

    /**
     * A heartbeat by which a member leaves.
     *
     * @param left the answer to a member that has left
     * @param deadlineNanos the request's deadline
     */
    record Leave(MemberHeartbeat heartbeat, Response left, long deadlineNanos) {}

    /**
     * Submits a leave. If it fails or its outcome is unknown, the retry only shortens the session, because the member may have
     * rejoined.
     */
    CompletableFuture<Response> answer(Leave leave, ClientSession session) {
        return MemberRequests.submit(coordinator, leave.heartbeat(), session)
                .thenCompose(first -> OffsetRequests.isRetriable(first)
                        ? shortenSession(leave, session)
                        : CompletableFuture.completedFuture(first));
    }

    private static CompletableFuture<Response> shortenSession(Leave leave, ClientSession session) {
        MemberRequest command = new GroupCommand.ShortenSession(
                leave.heartbeat().groupId(), leave.heartbeat().memberId());
        return MemberRequests.ask(command, session, leave.deadlineNanos())
                .thenApply(later -> hasLeft(later) ? leave.left() : later);
    }

    private static boolean hasLeft(Response response) {
        if (response instanceof Response.Done) {
            return true;
        }
        return response instanceof Response.Refused refused
                && (refused.error() == GroupError.UNKNOWN_MEMBER_ID
                        || refused.error() == GroupError.GROUP_ID_NOT_FOUND);
    }
}
