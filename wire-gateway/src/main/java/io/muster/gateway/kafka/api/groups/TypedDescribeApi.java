package io.muster.gateway.kafka.api.groups;

import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.kafka.api.common.BrokerGroupLookup;
import io.muster.gateway.kafka.api.common.GroupListLimits;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.kafka.permissions.GroupAccess;
import io.muster.gateway.message.ErrorMapper;
import io.muster.gateway.message.ErrorResponses;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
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
        return Route.Answer.of(describe(GroupListLimits.toDescribe(request, groupIds(asked)), request, session)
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
    private CompletableFuture<List<Outcome<D>>> describe(
            List<String> groupIds, KafkaRequest request, ClientSession session) {
        return Answers.inBatches(groupIds, batch -> describeBatch(batch, request, session), session.thread())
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

    private CompletableFuture<List<Outcome<D>>> describeBatch(
            List<String> groupIds, KafkaRequest request, ClientSession session) {
        return session.permissions().groups(groupIds).thenCompose(access -> {
            List<String> allowed = groupIds.stream()
                    .distinct()
                    .filter(id -> isAllowed(access.get(id)))
                    .toList();
            return responses(allowed, access, session.upstream()).thenApply(responses -> {
                responses.forEach(request::onAnswer);
                return groupIds.stream()
                        .map(id -> outcome(id, responses.get(id), access.get(id)))
                        .toList();
            });
        });
    }

    private static boolean isAllowed(@Nullable GroupAccess access) {
        return access != null && !access.isUndecided() && access.mayDescribe();
    }

    /** A command for a shard without a leader would wait for one. A group of the brokers does not need that, so the broker is asked first. */
    private CompletableFuture<Map<String, Response>> responses(
            List<String> groupIds, Map<String, GroupAccess> access, ClientUpstream upstream) {
        Map<String, Response> leaderless = new LinkedHashMap<>();
        groupIds.stream().filter(id -> !coordinator.hasLeader(id)).forEach(id -> leaderless.put(id, NO_LEADER));
        return unlessOnBrokers(leaderless, access, upstream).thenCompose(early -> {
            List<String> rest = groupIds.stream()
                    .filter(id -> !Answers.isNotFound(early.getOrDefault(id, NO_LEADER)))
                    .toList();
            return Answers.byGroup(rest, id -> coordinator.submit(new GroupCommand.Describe(id, type)))
                    .thenCompose(own -> unlessOnBrokers(own, access, upstream))
                    .thenApply(late -> {
                        Map<String, Response> all = new HashMap<>(early);
                        all.putAll(late);
                        return all;
                    });
        });
    }

    private CompletableFuture<Map<String, Response>> unlessOnBrokers(
            Map<String, Response> responses, Map<String, GroupAccess> access, ClientUpstream upstream) {
        return BrokerGroupLookup.unlessOnBrokers(responses, access, coordinator::owns, type, upstream);
    }

    /** @param response null if the client is not allowed to describe the group */
    private Outcome<D> outcome(String groupId, @Nullable Response response, @Nullable GroupAccess access) {
        if (access == null || response == null) {
            return Outcome.refused(groupId, access == null ? Errors.COORDINATOR_NOT_AVAILABLE : access.error(), null);
        }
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
