package io.muster.gateway.kafka.api.configs;

import io.muster.core.message.GroupCommand;
import io.muster.core.message.Response;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ClientSession;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.kafka.api.common.Answers;
import io.muster.gateway.message.KafkaRequest;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.runtime.query.GroupSummary;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** ListConfigResources: upstream's resources and the groups whose configs Muster keeps. */
record ListConfigResourcesApi(Coordinator coordinator) implements Api {
    private static final short FIRST_WITH_TYPES = 1;
    private static final ListConfigResourcesResponseData UNAVAILABLE =
            new ListConfigResourcesResponseData().setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code());

    /** A request for another type is refused, because an empty list would say that there are no such resources. */
    private static final Set<Byte> LISTED_WITH_OLD_BROKERS =
            Set.of(GroupConfigOwners.GROUP, ConfigResource.Type.CLIENT_METRICS.id());

    @Override
    public Route route(KafkaRequest request, ClientSession session) throws MalformedRequestException {
        ListConfigResourcesRequestData asked = request.body(ListConfigResourcesRequestData.class);
        short lowered =
                (short) Math.min(request.version(), session.upstream().maxVersion(ApiKeys.LIST_CONFIG_RESOURCES));
        boolean groups = request.version() >= FIRST_WITH_TYPES
                && (asked.resourceTypes().isEmpty() || asked.resourceTypes().contains(GroupConfigOwners.GROUP));
        if (!groups && lowered == request.version()) {
            return Route.Forward.UNREAD;
        }
        if (lowered < FIRST_WITH_TYPES && !LISTED_WITH_OLD_BROKERS.containsAll(asked.resourceTypes())) {
            return Route.Answer.of(
                    new ListConfigResourcesResponseData().setErrorCode(Errors.UNSUPPORTED_VERSION.code()));
        }
        return Route.Answer.of(upstream(asked, lowered, session)
                .thenCompose(upstream -> groups && upstream.errorCode() == Errors.NONE.code()
                        ? withOwn(upstream, request, session)
                        : CompletableFuture.completedFuture(upstream)));
    }

    /** An older upstream lists only client metrics. Upstream is asked even when nothing is needed from it, to authorize the client. */
    private CompletableFuture<ListConfigResourcesResponseData> upstream(
            ListConfigResourcesRequestData asked, short version, ClientSession session) {
        byte metrics = ConfigResource.Type.CLIENT_METRICS.id();
        boolean wanted = version >= FIRST_WITH_TYPES
                || asked.resourceTypes().isEmpty()
                || asked.resourceTypes().contains(metrics);
        if (version < 0 || !wanted) {
            return session.permissions()
                    .mayDescribeClusterConfigs()
                    .thenApply(may -> new ListConfigResourcesResponseData()
                            .setErrorCode((may ? Errors.NONE : Errors.CLUSTER_AUTHORIZATION_FAILED).code()));
        }
        ListConfigResourcesRequestData some =
                version >= FIRST_WITH_TYPES ? asked : new ListConfigResourcesRequestData();
        return session.upstream()
                .call(ApiKeys.LIST_CONFIG_RESOURCES, version, some)
                .thenApply(ListConfigResourcesResponseData.class::cast);
    }

    private CompletableFuture<ApiMessage> withOwn(
            ListConfigResourcesResponseData upstream, KafkaRequest request, ClientSession session) {
        return coordinator.listGroups().thenCompose(listed -> {
            if (!listed.complete()) {
                return CompletableFuture.completedFuture(UNAVAILABLE.duplicate());
            }
            List<String> ids =
                    listed.groups().stream().map(GroupSummary::groupId).toList();
            return Answers.byGroup(ids, id -> session.ask(new GroupCommand.DescribeConfigs(id), request))
                    .thenApply(configs -> merged(upstream, configs));
        });
    }

    private static ApiMessage merged(ListConfigResourcesResponseData upstream, Map<String, Response> configs) {
        if (configs.values().stream().anyMatch(Response.Refused.class::isInstance)) {
            return UNAVAILABLE.duplicate();
        }
        Set<String> listed = upstream.configResources().stream()
                .filter(one -> one.resourceType() == GroupConfigOwners.GROUP)
                .map(one -> one.resourceName())
                .collect(Collectors.toCollection(HashSet::new));
        configs.forEach((groupId, response) -> {
            if (response instanceof Response.Configs own && !own.configs().isEmpty() && listed.add(groupId)) {
                upstream.configResources()
                        .add(new ListConfigResourcesResponseData.ConfigResource()
                                .setResourceType(GroupConfigOwners.GROUP)
                                .setResourceName(groupId));
            }
        });
        return upstream;
    }
}
