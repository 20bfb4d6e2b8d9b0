package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.message.MemberHeartbeat;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.api.common.Answers;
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
final class HeartbeatAuthorizer {
    private final RememberedMembers remembered;

    HeartbeatAuthorizer(RememberedMembers remembered) {
        this.remembered = remembered;
    }

    /**
     * The result of authorizing a heartbeat.
     *
     * @param error the error for the client; none if the heartbeat is authorized
     * @param keepsAlive whether to send the coordinator only a keep-alive
     */
    record Verdict(Errors error, boolean keepsAlive) {
        private static final Verdict GRANTED = refused(Errors.NONE);

        private static Verdict refused(Errors error) {
            return new Verdict(error, false);
        }
    }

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

    /** Asks the broker, with a fallback if it does not answer. Never completes exceptionally. */
    CompletableFuture<Verdict> authorize(ClientSession session, GroupHeartbeat heartbeat) {
        CompletableFuture<Verdict> verdict = session.permissions()
                .mayRead(heartbeat.command().groupId())
                .thenCombine(
                        session.permissions().undescribableCached(heartbeat.topics()), HeartbeatAuthorizer::verdict);
        return session.thread()
                .orTimeout(verdict, Answers.PERMISSION_TIMEOUT)
                .exceptionally(
                        unknown -> new Verdict(Errors.COORDINATOR_NOT_AVAILABLE, isKnownMember(session, heartbeat)));
    }

    private static Verdict verdict(boolean read, Set<String> hidden) {
        if (!read) {
            return Verdict.refused(Errors.GROUP_AUTHORIZATION_FAILED);
        }
        return hidden.isEmpty() ? Verdict.GRANTED : Verdict.refused(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    /** Whether the member was answered on an authorized connection. For authenticated clients it must be this connection. */
    private boolean isKnownMember(ClientSession session, GroupHeartbeat heartbeat) {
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
