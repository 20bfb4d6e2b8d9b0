package io.muster.gateway.broker.metadata;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.BrokerConnection;
import io.muster.gateway.broker.ClusterView;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.gateway.upstream.UpstreamVersions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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

/** Finds out whether the expected broker answers at an address (ADR 11). Thread-safe. */
public final class BrokerIdentityCheck {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerIdentityCheck.class);
    private static final short FIRST_API_VERSIONS_WITH_IDS = 5;

    private final BrokerClient client;
    private final UpstreamVersions versions;

    /** Confined to the client's thread. */
    private boolean mayDescribeConfigs = true;

    /** @param versions learns those of each broker that passes */
    public BrokerIdentityCheck(BrokerClient client, UpstreamVersions versions) {
        this.client = client;
        this.versions = versions;
    }

    /** Describes who answers instead of the broker; empty if no mismatch is found. Connects anew, as a new client would. */
    public CompletableFuture<Optional<String>> mismatch(Node broker, String clusterId) {
        return client.onNewConnection(
                broker,
                ClusterView.TIMEOUT_MILLIS,
                connection -> ClusterView.of(connection, broker)
                        .thenCompose(view -> mismatch(connection, broker, view, clusterId)));
    }

    private CompletableFuture<Optional<String>> mismatch(
            BrokerConnection connection, Node broker, ClusterView view, String clusterId) {
        String address = broker.host() + ":" + broker.port();
        if (!clusterId.equals(view.clusterId())) {
            return completedFuture(Optional.of("a broker of cluster " + view.clusterId() + " answers at " + address));
        }
        return (isAddressOfAnother(broker, view) ? completedFuture(true) : deniesId(connection, broker, view))
                .thenApply(another -> {
                    if (another) {
                        return Optional.of("another broker answers at " + address);
                    }
                    versions.learn(broker.id(), view.versions());
                    return Optional.empty();
                });
    }

    /** Some Kafka-compatible services list all their brokers at one address. */
    private static boolean isAddressOfAnother(Node broker, ClusterView view) {
        BrokerAddress address = new BrokerAddress(broker.host(), broker.port());
        return view.brokers().containsValue(address)
                && !address.equals(view.brokers().get(broker.id()));
    }

    private CompletableFuture<Boolean> deniesId(BrokerConnection connection, Node broker, ClusterView view) {
        ApiVersionCollection apis = view.versions().apiKeys();
        ApiVersion handshake = apis.find(ApiKeys.API_VERSIONS.id);
        if (handshake != null && handshake.maxVersion() >= FIRST_API_VERSIONS_WITH_IDS) {
            return refusesApiVersions(connection, broker, view);
        }
        return mayDescribeConfigs && apis.find(ApiKeys.DESCRIBE_CONFIGS.id) != null
                ? refusesConfigs(connection, broker)
                : completedFuture(false);
    }

    private CompletableFuture<Boolean> refusesApiVersions(BrokerConnection connection, Node broker, ClusterView view) {
        ApiVersionsRequestData asked = new ApiVersionsRequest.Builder()
                .build()
                .data()
                .duplicate()
                .setClusterId(view.clusterId())
                .setNodeId(broker.id());
        ApiVersionsRequest.Builder request =
                new ApiVersionsRequest.Builder(asked, FIRST_API_VERSIONS_WITH_IDS, FIRST_API_VERSIONS_WITH_IDS);
        return connection
                .call(request, ClusterView.TIMEOUT_MILLIS)
                .thenApply(response -> response.errorCounts().containsKey(Errors.REBOOTSTRAP_REQUIRED));
    }

    /** A broker describes only its own configs. Only the message tells that refusal from others. */
    private CompletableFuture<Boolean> refusesConfigs(BrokerConnection connection, Node broker) {
        DescribeConfigsRequestData asked = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.BROKER.id())
                        .setResourceName(broker.idString())
                        .setConfigurationKeys(List.of("broker.id"))));
        return connection
                .call(new DescribeConfigsRequest.Builder(asked), ClusterView.TIMEOUT_MILLIS)
                .thenApply(response -> isRefusal((DescribeConfigsResponse) response));
    }

    private boolean isRefusal(DescribeConfigsResponse answer) {
        if (answer.errorCounts().containsKey(Errors.CLUSTER_AUTHORIZATION_FAILED)) {
            mayDescribeConfigs = false;
            LOG.info("brokers are not asked for their ids, because Muster lacks DESCRIBE_CONFIGS on the cluster");
        }
        return answer.data().results().stream()
                .anyMatch(result -> String.valueOf(result.errorMessage()).startsWith("Unexpected broker id"));
    }
}
