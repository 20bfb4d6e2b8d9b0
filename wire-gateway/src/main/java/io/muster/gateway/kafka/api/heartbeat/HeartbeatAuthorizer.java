package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.permissions.Permissions;
import io.muster.gateway.kafka.permissions.RememberedMembers;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/**
 * Whether a client may send a heartbeat at all: it needs READ on the group, and DESCRIBE on the topics that it names.
 *
 * <p>On an authorized connection, keep-alives, acknowledgements and leaves pass immediately. Joins and heartbeats that name topics first ask
 * the broker for READ on the group; topic permissions are cached. If the broker does not answer in time, the client gets a retriable error,
 * but a known member's session is still renewed.
 */
record HeartbeatAuthorizer(RememberedMembers remembered) {

    /** Whether the connection's cached READ on the group covers the heartbeat. An expired entry covers only keep-alives. */
    boolean isCachedAsAllowed(ClientSession session, GroupHeartbeat heartbeat) {
        MemberHeartbeat command = heartbeat.command();
        if (command.isKeepAlive()) {
            return session.permissions().hasCachedRead(command.groupId());
        }
        return !command.joins()
                && heartbeat.topics().isEmpty()
                && session.permissions().hasFreshRead(command.groupId());
    }

    /** Asks the broker. Completes with NONE, an authorization error, or COORDINATOR_NOT_AVAILABLE if the broker does not answer. */
    CompletableFuture<Errors> authorize(ClientSession session, GroupHeartbeat heartbeat) {
        Permissions permissions = session.permissions();
        String groupId = heartbeat.command().groupId();
        CompletableFuture<Boolean> read =
                heartbeat.command().joins() ? permissions.mayJoin(groupId) : permissions.mayRead(groupId);
        CompletableFuture<Errors> verdict =
                read.thenCombine(permissions.undescribableCached(heartbeat.topics()), HeartbeatAuthorizer::verdict);
        return session.thread()
                .orTimeout(verdict, Answers.PERMISSION_TIMEOUT)
                .exceptionally(unknown -> Errors.COORDINATOR_NOT_AVAILABLE);
    }

    /** The refusal without the names of topics that the client may not describe, or without any if the broker does not say. */
    CompletableFuture<Response> redact(ClientSession session, Response.Refused refused) {
        if (refused.redaction().isEmpty()) {
            return CompletableFuture.completedFuture(refused);
        }
        Response.Redaction redaction = refused.redaction().get();
        Response redacted = refused.withMessage(redaction.message());
        return session.thread()
                .orTimeout(session.permissions().undescribableCached(redaction.topics()), Answers.PERMISSION_TIMEOUT)
                .thenApply(hidden -> hidden.isEmpty() ? refused : redacted)
                .exceptionally(unknown -> redacted);
    }

    private static Errors verdict(boolean read, Set<String> hidden) {
        if (!read) {
            return Errors.GROUP_AUTHORIZATION_FAILED;
        }
        return hidden.isEmpty() ? Errors.NONE : Errors.TOPIC_AUTHORIZATION_FAILED;
    }

    /** Whether the member was answered on an authorized connection. For authenticated clients it must be this connection. */
    boolean isKnownMember(ClientSession session, GroupHeartbeat heartbeat) {
        String groupId = heartbeat.command().groupId();
        if (heartbeat.command().memberEpoch() <= 0) {
            return false;
        }
        return session.permissions().hasCachedRead(groupId)
                || (session.isAnonymous()
                        && remembered.contains(
                                groupId,
                                heartbeat.command().memberId(),
                                heartbeat.command().client()));
    }

    /** Remembers a member whose heartbeat succeeded. */
    void onSuccess(ClientSession session, GroupHeartbeat heartbeat, String memberId) {
        if (session.isAnonymous()) {
            remembered.add(
                    heartbeat.command().groupId(), memberId, heartbeat.command().client());
        }
    }

    /** Forgets a member that left. */
    void onLeave(GroupHeartbeat heartbeat) {
        remembered.remove(heartbeat.command().groupId(), heartbeat.command().memberId());
    }
}
