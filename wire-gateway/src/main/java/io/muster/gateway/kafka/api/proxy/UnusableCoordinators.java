package io.muster.gateway.kafka.api.proxy;

import io.muster.core.message.GroupCommand;
import io.muster.core.message.Response;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.LiveBrokers;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Ownership;
import io.muster.gateway.message.ClientTrait;
import io.muster.gateway.message.KafkaFrames;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/**
 * Gives librdkafka no coordinator while the brokers have none or a dead one, because it keeps its commits in order only until it has sent
 * them (ADR 11). It sends no heartbeat then either, so the leader renews the group's sessions first. If the leader does not, the answer of
 * {@code api} stands. Sessions are also renewed while that broker hangs, because a client cannot log in there.
 */
record UnusableCoordinators(Api api, Coordinator coordinator, LiveBrokers live) implements Api {
    /** librdkafka asks for one key, in the form of the earlier versions. */
    private static final short FIRST_WITH_KEYS = 4;

    /** The responses behind the lookup wait this long for the leader. */
    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(1);

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        Route.Forward usual = (Route.Forward) api.route(request, session);
        if (request.version() >= FIRST_WITH_KEYS
                || !session.software().sending(request.api(), request.version()).has(ClientTrait.REPEATS_COMMITS)) {
            return usual;
        }
        FindCoordinatorRequestData asked = request.body(FindCoordinatorRequestData.class);
        if (asked.keyType() != CoordinatorType.GROUP.id()) {
            return usual;
        }
        // A client would keep asking a hung broker that seems to answer, and never hear of the new coordinator.
        Optional<Route.WhenSilent> whenSilent = usual.whenSilent()
                .map(fallback ->
                        () -> live.otherThan(session.brokerId()).isPresent() ? Optional.empty() : fallback.answer());
        return new Route.Forward(
                true,
                Optional.of(new Lookup(asked.key(), request.version(), usual.rewrite())),
                usual.whenUnreachable(),
                whenSilent);
    }

    private static ApiMessage refusal() {
        return new FindCoordinatorResponseData()
                .setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code())
                .setErrorMessage(Errors.COORDINATOR_NOT_AVAILABLE.message())
                .setNodeId(-1)
                .setPort(-1);
    }

    private final class Lookup implements Route.ResponseRewrite {
        private final String groupId;
        private final short version;
        private final Optional<Route.ResponseRewrite> usual;

        private boolean isMissing;

        /** Stays so if the client's own broker does not answer. */
        private boolean hangs = true;

        Lookup(String groupId, short version, Optional<Route.ResponseRewrite> usual) {
            this.groupId = groupId;
            this.version = version;
            this.usual = usual;
        }

        @Override
        public Optional<ApiMessage> rewrite(ByteBuffer body) {
            var found = (FindCoordinatorResponseData)
                    KafkaFrames.readResponse(body.duplicate(), ApiKeys.FIND_COORDINATOR, version);
            Errors error = Errors.forCode(found.errorCode());
            isMissing = error == Errors.COORDINATOR_NOT_AVAILABLE
                    || (error == Errors.NONE && live.isKnownDead(found.nodeId()));
            hangs = error == Errors.NONE && live.isKnownSilent(found.nodeId());
            return usual.flatMap(rewrite -> rewrite.rewrite(body)).or(() -> Optional.of(found));
        }

        @Override
        public CompletableFuture<ApiMessage> review(ApiMessage answer) {
            if (!isMissing && !hangs) {
                return CompletableFuture.completedFuture(answer);
            }
            return keepSessions().thenApply(kept -> kept && isMissing ? refusal() : answer);
        }

        /** A new leader starts the sessions anew, and so does the next coordinator of a group of the brokers. */
        private CompletableFuture<Boolean> keepSessions() {
            return coordinator.hasLeader(groupId) && Ownership.mayBeOwned(coordinator, groupId)
                    ? coordinator
                            .submit(new GroupCommand.RenewSessions(groupId), () -> true, RENEWAL_TIMEOUT)
                            .thenApply(Response.Done.class::isInstance)
                    : CompletableFuture.completedFuture(true);
        }
    }
}
