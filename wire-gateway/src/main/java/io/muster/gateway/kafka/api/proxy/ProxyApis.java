package io.muster.gateway.kafka.api.proxy;

import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.Api;
import io.muster.gateway.kafka.ApiDispatcher;
import io.muster.gateway.kafka.LiveBrokers;
import io.muster.gateway.kafka.Route;
import io.muster.gateway.upstream.UpstreamVersions;
import io.muster.gateway.upstream.VirtualBrokers;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs that the brokers answer. */
public final class ProxyApis {
    private ProxyApis() {}

    public static void register(
            ApiDispatcher apis, Coordinator coordinator, LiveBrokers live, UpstreamVersions versions) {
        VirtualBrokers brokers = live.brokers();
        apis.register(ApiKeys.API_VERSIONS, new ApiVersionsApi(versions));
        apis.register(ApiKeys.SASL_AUTHENTICATE, new SaslAuthenticateApi());
        apis.register(
                ApiKeys.FIND_COORDINATOR,
                new UnusableCoordinators(
                        new FindCoordinatorApi(live, groupId -> coordinator.owns(groupId)), coordinator, live));
        apis.register(ApiKeys.METADATA, SilentBrokerFallback.metadata(new MetadataApi(brokers), live));
        apis.register(ApiKeys.DESCRIBE_CLUSTER, AddressRewrites.describeCluster(brokers));
        apis.register(ApiKeys.PRODUCE, new ProduceApi(AddressRewrites.produce(brokers)));
        apis.register(ApiKeys.FETCH, SilentBrokerFallback.fetch(AddressRewrites.fetch(brokers), live));
        apis.register(ApiKeys.LIST_OFFSETS, SilentBrokerFallback.ofLeaders());
        apis.register(ApiKeys.OFFSET_FOR_LEADER_EPOCH, SilentBrokerFallback.ofLeaders());
        apis.register(ApiKeys.SHARE_FETCH, AddressRewrites.shareFetch(brokers));
        apis.register(ApiKeys.SHARE_ACKNOWLEDGE, AddressRewrites.shareAcknowledge(brokers));
        apis.register(ApiKeys.CREATE_TOPICS, new TopicChangeApi(coordinator));
        apis.register(ApiKeys.DELETE_TOPICS, new TopicChangeApi(coordinator));
        apis.register(ApiKeys.CREATE_PARTITIONS, new TopicChangeApi(coordinator));
    }

    /** On the direct listener, the broker itself names the addresses that clients need. If it hangs, they must ask another. */
    public static void registerDirect(ApiDispatcher apis, Coordinator coordinator, LiveBrokers live) {
        Route unread = Route.Forward.UNREAD.orWhenSilent(Optional::empty);
        Api lookup = (request, session) -> unread;
        List.of(ApiKeys.METADATA, ApiKeys.DESCRIBE_CLUSTER).forEach(key -> apis.register(key, lookup));
        apis.register(ApiKeys.FIND_COORDINATOR, new UnusableCoordinators(lookup, coordinator, live));
        List.of(ApiKeys.FETCH, ApiKeys.SHARE_FETCH, ApiKeys.SHARE_ACKNOWLEDGE)
                .forEach(key -> apis.register(key, Api.UNREAD));
        apis.register(ApiKeys.PRODUCE, new ProduceApi(Api.UNREAD));
    }
}
