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
record LeaveHeartbeats(Coordinator coordinator) {

    /**
     * Submits a leave. If it fails or its outcome is unknown, the retry only shortens the session, because the member may have rejoined.
     *
     * @param left the answer to a member that has left
     */
    CompletableFuture<Response> answer(
            MemberHeartbeat leave, Response left, ClientSession session, long deadlineNanos) {
        MemberRequest shorten = new GroupCommand.ShortenSession(leave.groupId(), leave.memberId());
        return MemberRequests.submit(coordinator, leave, session)
                .thenCompose(first -> OffsetRequests.isRetriable(first)
                        ? MemberRequests.ask(shorten, session, deadlineNanos)
                                .thenApply(later -> hasLeft(later) ? left : later)
                        : CompletableFuture.completedFuture(first));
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
