package io.muster.gateway.kafka.api.groups;

import io.muster.core.message.ClassicCommand;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.BrokerRelease;
import io.muster.gateway.kafka.api.common.ClassicView;
import io.muster.gateway.kafka.api.common.UpstreamCoordinators;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import io.muster.gateway.kafka.order.OrderingKey;
import io.muster.gateway.message.ErrorResponses;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.gateway.upstream.VirtualBrokers;
import io.muster.runtime.query.GroupSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** ListGroups: upstream's groups without Muster's claims, plus Muster's own groups, each on the port of its upstream coordinator. */
record ListGroupsApi(Coordinator coordinator, VirtualBrokers brokers) implements Api {
    private static final short FIRST_WITH_TYPES = 5;
    private static final short FIRST_WITH_STATES = 4;

    /** After any other result of FindCoordinator, it is unknown whether the client may see the group. */
    private static final Set<Errors> DECIDED =
            Set.of(Errors.NONE, Errors.GROUP_AUTHORIZATION_FAILED, Errors.COORDINATOR_NOT_AVAILABLE);

    @Override
    public OrderingKey orderingKey(KafkaRequest request) {
        return OrderingKey.ofAllGroups(OrderingKey.Kind.DESCRIBE, false);
    }

    @Override
    public Optional<ApiMessage> responseIfLate(KafkaRequest request) throws MalformedRequestException {
        return Optional.of(
                ErrorResponses.of(request, request.body(ApiMessage.class), Errors.COORDINATOR_NOT_AVAILABLE));
    }

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        ListGroupsRequestData asked = request.body(ListGroupsRequestData.class);
        CompletableFuture<ListGroupsResponseData> upstream = upstream(asked, request.version(), session.upstream());
        if (Stream.of(GroupType.values()).noneMatch(type -> isAskedFor(type, asked))) {
            // The brokers' own types can be listed without a quorum, if the gateway can tell the claims from them.
            return Route.Answer.of(upstream.thenApply(
                    theirs -> theirs.groups().stream().allMatch(group -> coordinator.ownershipKnown(group.groupId()))
                            ? merged(theirs, coordinator::owns, List.of())
                            : incomplete(theirs)));
        }
        Listing listing = new Listing(asked, request.version(), BrokerRelease.isKafka4OrLater(session.upstream()));
        return Route.Answer.of(upstream.thenCompose(theirs -> theirs.errorCode() == Errors.NONE.code()
                ? withOwn(theirs, listing, session)
                : CompletableFuture.completedFuture(incomplete(theirs))));
    }

    /** The shards are asked after the broker, so they know every group in which the broker has seen a claim that is still held. */
    private CompletableFuture<ApiMessage> withOwn(
            ListGroupsResponseData theirs, Listing listing, ClientSession session) {
        return coordinator.listGroups().thenCompose(listed -> {
            if (!listed.complete()) {
                return CompletableFuture.completedFuture(incomplete(theirs));
            }
            Set<String> ownIds =
                    listed.groups().stream().map(GroupSummary::groupId).collect(Collectors.toSet());
            return here(listing.of(listed.groups()), session)
                    .thenApply(
                            ours -> ours.isEmpty() ? incomplete(theirs) : merged(theirs, ownIds::contains, ours.get()));
        });
    }

    /** Fails the request if any part of the list is missing, so that clients retry. A loading broker's part may contain claims. */
    private static ApiMessage incomplete(ListGroupsResponseData upstream) {
        return upstream.setGroups(List.of())
                .setErrorCode(
                        upstream.errorCode() == Errors.NONE.code()
                                ? Errors.COORDINATOR_NOT_AVAILABLE.code()
                                : upstream.errorCode());
    }

    /** An older upstream knows no types: all of its groups are classic ones then. */
    private CompletableFuture<ListGroupsResponseData> upstream(
            ListGroupsRequestData asked, short version, ClientUpstream upstream) {
        short lowered = (short) Math.min(version, upstream.maxVersion(ApiKeys.LIST_GROUPS));
        ListGroupsRequestData some = asked.duplicate();
        if (lowered < FIRST_WITH_TYPES) {
            some.setTypesFilter(List.of());
        }
        if (lowered < FIRST_WITH_STATES) {
            some.setStatesFilter(List.of());
        }
        boolean noClassic = lowered < FIRST_WITH_TYPES
                && !asked.typesFilter().isEmpty()
                && asked.typesFilter().stream().noneMatch("classic"::equalsIgnoreCase);
        return upstream.call(ApiKeys.LIST_GROUPS, lowered, some).thenApply(answer -> {
            ListGroupsResponseData data = (ListGroupsResponseData) answer;
            if (lowered < FIRST_WITH_TYPES && version >= FIRST_WITH_TYPES) {
                data.groups().forEach(group -> group.setGroupType("classic"));
            }
            return noClassic ? data.setGroups(new ArrayList<>()) : data;
        });
    }

    /** The groups to list on this port; empty if the broker has not said that of each. */
    private CompletableFuture<Optional<List<ListedGroup>>> here(List<ListedGroup> groups, ClientSession session) {
        List<String> ids = groups.stream().map(ListedGroup::groupId).toList();
        return UpstreamCoordinators.of(ids, session.upstream()).thenCompose(found -> {
            Set<Errors> errors = found.values().stream()
                    .map(UpstreamCoordinators.CoordinatorResult::error)
                    .collect(Collectors.toSet());
            if (!DECIDED.containsAll(errors)) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            CompletableFuture<Boolean> seesAll = errors.contains(Errors.GROUP_AUTHORIZATION_FAILED)
                    ? session.permissions().mayDescribeCluster()
                    : CompletableFuture.completedFuture(false);
            return seesAll.thenApply(sees -> Optional.of(groups.stream()
                    .filter(group ->
                            isHere(Objects.requireNonNull(found.get(group.groupId())), session.brokerId(), sees))
                    .toList()));
        });
    }

    /** A group without a reachable upstream coordinator is still listed on one port, for clients that may see it. */
    private boolean isHere(UpstreamCoordinators.CoordinatorResult result, int brokerId, boolean seesAll) {
        if (result.error() == Errors.COORDINATOR_NOT_AVAILABLE
                || (result.error() == Errors.NONE
                        && brokers.advertised(result.brokerId()).isEmpty())
                || (seesAll && result.error() == Errors.GROUP_AUTHORIZATION_FAILED)) {
            return brokers.substitutes().indexOf(brokerId) == 0;
        }
        return result.error() == Errors.NONE && result.brokerId() == brokerId;
    }

    /** @param isMusters whether the broker's entry for a group stands for the claim, or for the offsets alone */
    private static ApiMessage merged(
            ListGroupsResponseData upstream, Predicate<String> isMusters, List<ListedGroup> own) {
        if (upstream.errorCode() != Errors.NONE.code()) {
            return incomplete(upstream);
        }
        Stream<ListedGroup> theirs = upstream.groups().stream().filter(group -> !isMusters.test(group.groupId()));
        return upstream.setGroups(Stream.concat(theirs, own.stream()).toList());
    }

    private static boolean isAskedFor(GroupType type, ListGroupsRequestData asked) {
        return asked.typesFilter().isEmpty()
                || asked.typesFilter().stream().anyMatch(type.kafkaName()::equalsIgnoreCase);
    }

    /** How one request sees Muster's groups (ADR 16). */
    private record Listing(ListGroupsRequestData asked, short version, boolean brokerIsKafka4) {
        List<ListedGroup> of(List<GroupSummary> groups) {
            Set<String> states = asked.statesFilter().stream()
                    .map(state -> state.toLowerCase(Locale.ROOT).trim())
                    .collect(Collectors.toSet());
            return groups.stream()
                    .filter(group -> isAskedFor(group.type(), asked))
                    .filter(group -> states.isEmpty() || isAmong(group.state(), states))
                    .map(this::listed)
                    .toList();
        }

        /** Kafka filters by its constants' names, {@code NOT_READY}, and shows {@code NotReady}. */
        private boolean isAmong(GroupState state, Set<String> states) {
            return states.contains(state.name().toLowerCase(Locale.ROOT))
                    || (knowsOnlyClassicGroups()
                            && states.contains(ClassicView.stateName(state).toLowerCase(Locale.ROOT)));
        }

        private ListedGroup listed(GroupSummary group) {
            String type = group.type().kafkaName();
            // Tools pick consumer groups by the protocol type, and on Kafka 3 those include Streams applications.
            boolean asConsumers = knowsOnlyClassicGroups()
                    || (!brokerIsKafka4 && asked.typesFilter().isEmpty());
            return new ListedGroup()
                    .setGroupId(group.groupId())
                    .setProtocolType(asConsumers ? ClassicCommand.CONSUMER_PROTOCOL : type)
                    .setGroupState(
                            knowsOnlyClassicGroups()
                                    ? ClassicView.stateName(group.state())
                                    : group.state().kafkaName())
                    .setGroupType(type);
        }

        private boolean knowsOnlyClassicGroups() {
            return version < FIRST_WITH_TYPES;
        }
    }
}
