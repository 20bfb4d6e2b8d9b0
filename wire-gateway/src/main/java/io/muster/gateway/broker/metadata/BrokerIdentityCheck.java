package io.muster.gateway.broker.metadata;

import io.muster.gateway.broker.BrokerSession;
import io.muster.gateway.broker.ClusterView;
import io.muster.gateway.broker.UpstreamException;
import io.muster.gateway.kafka.BrokerAddress;
import io.muster.gateway.kafka.UpstreamVersions;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out whether the expected broker answers at an address (ADR 11). Confined to the thread of its session. */
final class BrokerIdentityCheck {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerIdentityCheck.class);
    private static final short FIRST_API_VERSIONS_WITH_IDS = 5;

    private final BrokerSession session;
    private final UpstreamVersions versions;
    private boolean mayDescribeConfigs = true;

    /** @param versions learns those of each broker that passes */
    BrokerIdentityCheck(BrokerSession session, UpstreamVersions versions) {
        this.session = session;
        this.versions = versions;
    }

    /**
     * Describes who answers instead of the broker; empty if no mismatch is found. Connects anew, as a new client would.
     *
     * @throws UpstreamException if nobody answers
     */
    Optional<String> mismatch(Node broker, String clusterId) throws UpstreamException {
        String address = broker.host() + ":" + broker.port();
        try {
            ClusterView view = ClusterView.of(broker, session);
            if (!clusterId.equals(view.clusterId())) {
                return Optional.of("a broker of cluster " + view.clusterId() + " answers at " + address);
            }
            if (isAddressOfAnother(broker, view) || deniesId(broker, view)) {
                return Optional.of("another broker answers at " + address);
            }
            versions.learn(broker.id(), view.versions());
            return Optional.empty();
        } finally {
            session.forget(broker);
        }
    }

    /** Some Kafka-compatible services list all their brokers at one address. */
    private static boolean isAddressOfAnother(Node broker, ClusterView view) {
        BrokerAddress address = new BrokerAddress(broker.host(), broker.port());
        return view.brokers().containsValue(address)
                && !address.equals(view.brokers().get(broker.id()));
    }

    private boolean deniesId(Node broker, ClusterView view) throws UpstreamException {
        ApiVersionCollection apis = view.versions().apiKeys();
        ApiVersion handshake = apis.find(ApiKeys.API_VERSIONS.id);
        if (handshake != null && handshake.maxVersion() >= FIRST_API_VERSIONS_WITH_IDS) {
            return refusesApiVersions(broker, view);
        }
        return mayDescribeConfigs && apis.find(ApiKeys.DESCRIBE_CONFIGS.id) != null && refusesConfigs(broker);
    }

    private boolean refusesApiVersions(Node broker, ClusterView view) throws UpstreamException {
        ApiVersionsRequestData asked = new ApiVersionsRequest.Builder()
                .build()
                .data()
                .duplicate()
                .setClusterId(view.clusterId())
                .setNodeId(broker.id());
        ApiVersionsRequest.Builder request =
                new ApiVersionsRequest.Builder(asked, FIRST_API_VERSIONS_WITH_IDS, FIRST_API_VERSIONS_WITH_IDS);
        return session.call(broker, request, ClusterView.TIMEOUT_MILLIS)
                .errorCounts()
                .containsKey(Errors.REBOOTSTRAP_REQUIRED);
    }

    /** A broker describes only its own configs. Only the message tells that refusal from others. */
    private boolean refusesConfigs(Node broker) throws UpstreamException {
        DescribeConfigsRequestData asked = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.BROKER.id())
                        .setResourceName(broker.idString())
                        .setConfigurationKeys(List.of("broker.id"))));
        DescribeConfigsResponse answer = (DescribeConfigsResponse)
                session.call(broker, new DescribeConfigsRequest.Builder(asked), ClusterView.TIMEOUT_MILLIS);
        if (answer.errorCounts().containsKey(Errors.CLUSTER_AUTHORIZATION_FAILED)) {
            mayDescribeConfigs = false;
            LOG.info("brokers are not asked for their ids, because Muster lacks DESCRIBE_CONFIGS on the cluster");
        }
        return answer.data().results().stream()
                .anyMatch(result -> String.valueOf(result.errorMessage()).startsWith("Unexpected broker id"));
    }
}
