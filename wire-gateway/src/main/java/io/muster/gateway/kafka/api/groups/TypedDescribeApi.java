package io.muster.gateway.kafka.api.groups;

import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.common.BrokerGroupLookup;
import io.muster.gateway.kafka.api.common.GroupListLimits;
import io.muster.gateway.kafka.message.ErrorMapper;
import io.muster.gateway.kafka.message.ErrorResponses;
import io.muster.gateway.kafka.message.KafkaRequest;
import io.muster.gateway.kafka.message.MalformedRequestException;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.kafka.permissions.GroupAccess;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Handles describe requests for one group type. The client must be allowed to describe both the group and the topics that it names.
 *
 * @param <Q> its requests
 * @param <D> how the coordinator describes groups of this type
 */
abstract class TypedDescribeApi<Q extends ApiMessage, D extends GroupDescription> implements Api {
    private static final String HIDDEN_TOPICS =
            "The group has described topic(s) that the client is not authorized to describe.";

    private static final Response NO_LEADER =
            new Response.Refused(GroupError.COORDINATOR_NOT_AVAILABLE, "The group's shard has no leader.");

    private final Coordinator coordinator;
    private final GroupType type;
    private final Class<Q> requests;
    private final Class<D> descriptions;

    TypedDescribeApi(Coordinator coordinator, GroupType type, Class<Q> requests, Class<D> descriptions) {
        this.coordinator = coordinator;
        this.type = type;
        this.requests = requests;
        this.descriptions = descriptions;
    }

    abstract List<String> groupIds(Q asked);

    /** The topics that a description names. */
    abstract Set<String> topics(D group);

    /** The request for these groups, in the broker's version. */
    abstract Q forBroker(Q asked, List<String> groupIds, short version);

    /** @param broker its response; empty if there was nothing to ask, or it lacks the API */
    abstract ApiMessage merged(List<Outcome<D>> outcomes, Optional<ApiMessage> broker, Q asked, short version);

    @Override
    public final OrderingKey orderingKey(KafkaRequest request) throws MalformedRequestException {
        return OrderingKey.of(OrderingKey.Kind.DESCRIBE, groupIds(request.body(requests)), false);
    }

    @Override
    public final Optional<ApiMessage> responseIfLate(KafkaRequest request) throws MalformedRequestException {
        return Optional.of(ErrorResponses.of(request, request.body(requests), Errors.COORDINATOR_NOT_AVAILABLE));
    }

    @Override
    public final Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        Q asked = request.body(requests);
        return Route.Answer.of(describe(GroupListLimits.toDescribe(request, groupIds(asked)), session)
                .thenCompose(outcomes -> askBroker(outcomes, request, asked, session.upstream())
                        .thenApply(broker -> merged(outcomes, broker, asked, request.version()))));
    }

    /**
     * The result for one group.
     *
     * @param error none if the group is described
     * @param group null if there is an error
     * @param operations what the client may do with the group, one bit each; unknown if there is an error
     */
    record Outcome<D>(
            String groupId,
            Errors error,
            @Nullable String message,
            @Nullable D group,
            int operations) {
        private static <D> Outcome<D> refused(String groupId, Errors error, @Nullable String message) {
            return new Outcome<>(groupId, error, message, null, GroupAccess.UNKNOWN);
        }
    }

    /** One outcome for each group that is asked about; those that the client may not see come first, as in Kafka. */
    private CompletableFuture<List<Outcome<D>>> describe(List<String> groupIds, ClientSession session) {
        return session.permissions()
                .groups(groupIds)
                .thenCompose(access -> Answers.inTurns(
                        groupIds, id -> describe(id, access.get(id), session.upstream()), session.thread()))
                .thenCompose(outcomes -> withoutHidden(outcomes, session))
                .thenApply(TypedDescribeApi::deniedFirst);
    }

    /** Lets the broker describe the groups that Muster does not have, which may run there with the same protocol. It authorizes that by itself. */
    private CompletableFuture<Optional<ApiMessage>> askBroker(
            List<Outcome<D>> outcomes, KafkaRequest request, Q asked, ClientUpstream upstream) {
        short version = (short) Math.min(request.version(), upstream.maxVersion(request.api()));
        List<String> groupIds = outcomes.stream()
                .filter(outcome -> outcome.error() == Errors.GROUP_ID_NOT_FOUND)
                .map(Outcome::groupId)
                .distinct()
                .toList();
        return version < 0 || groupIds.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : upstream.call(request.api(), version, forBroker(asked, groupIds, version))
                        .thenApply(Optional::of);
    }

    /** Whether the broker's result for a group replaces Muster's. A broker with the protocol switched off reports UNSUPPORTED_VERSION. */
    static boolean overrides(short errorCode) {
        return errorCode != Errors.GROUP_ID_NOT_FOUND.code() && errorCode != Errors.UNSUPPORTED_VERSION.code();
    }

    private CompletableFuture<Outcome<D>> describe(
            String groupId, @Nullable GroupAccess access, ClientUpstream upstream) {
        if (access == null || access.isUndecided() || !access.mayDescribe()) {
            Errors error = access == null ? Errors.COORDINATOR_NOT_AVAILABLE : access.error();
            return CompletableFuture.completedFuture(Outcome.refused(groupId, error, null));
        }
        // A request for a shard without a leader would wait for one, which a group of the brokers does not need.
        CompletableFuture<Response> own = coordinator.owns(groupId) || coordinator.hasLeader(groupId)
                ? ask(groupId, upstream)
                : BrokerGroupLookup.unlessOnBrokers(NO_LEADER, groupId, type, upstream)
                        .thenCompose(response -> Answers.isNotFound(response)
                                ? CompletableFuture.completedFuture(response)
                                : ask(groupId, upstream));
        return own.thenApply(response -> outcome(groupId, response, access));
    }

    private CompletableFuture<Response> ask(String groupId, ClientUpstream upstream) {
        return coordinator
                .submit(new GroupCommand.Describe(groupId, type))
                .thenCompose(response -> isUnavailable(response) && !coordinator.owns(groupId)
                        ? BrokerGroupLookup.unlessOnBrokers(response, groupId, type, upstream)
                        : BrokerGroupLookup.explainNotFound(response, groupId, type, upstream))
                .thenCompose(response -> response instanceof GroupDescription group && group.state() == GroupState.EMPTY
                        ? BrokerGroupLookup.unlessInUse(response, groupId, type, upstream)
                        : CompletableFuture.completedFuture(response));
    }

    private static boolean isUnavailable(Response response) {
        return response instanceof Response.Refused refused
                && ErrorMapper.errorOf(refused.error()).exception() instanceof RetriableException;
    }

    private Outcome<D> outcome(String groupId, Response response, GroupAccess access) {
        if (descriptions.isInstance(response)) {
            return new Outcome<>(groupId, Errors.NONE, null, descriptions.cast(response), access.operations());
        }
        Response.Refused refused = Answers.refusal(response);
        return Outcome.refused(
                groupId, ErrorMapper.errorOf(refused.error()), groupId.isEmpty() ? null : refused.message());
    }

    private CompletableFuture<List<Outcome<D>>> withoutHidden(List<Outcome<D>> outcomes, ClientSession session) {
        Set<String> all = new TreeSet<>();
        outcomes.forEach(outcome -> all.addAll(topicsOf(outcome)));
        return session.permissions()
                .undescribable(all)
                .thenApply(hidden -> outcomes.stream()
                        .map(outcome -> Collections.disjoint(topicsOf(outcome), hidden)
                                ? outcome
                                : Outcome.<D>refused(
                                        outcome.groupId(), Errors.TOPIC_AUTHORIZATION_FAILED, HIDDEN_TOPICS))
                        .toList());
    }

    private Set<String> topicsOf(Outcome<D> outcome) {
        D group = outcome.group();
        return group == null ? Set.of() : topics(group);
    }

    private static <D> List<Outcome<D>> deniedFirst(List<Outcome<D>> outcomes) {
        return outcomes.stream()
                .sorted(Comparator.comparing(outcome -> outcome.error() != Errors.GROUP_AUTHORIZATION_FAILED))
                .toList();
    }
}
