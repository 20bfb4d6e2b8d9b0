package io.muster.gateway.broker;

import io.muster.gateway.upstream.BrokerAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;

/**
 * What one broker said about its cluster.
 *
 * @param clusterId null if upstream has none
 * @param brokers the live brokers, by id
 * @param racks of those brokers that have one, by id
 * @param versions of the broker that answered
 */
public record ClusterView(
        @Nullable String clusterId,
        Map<Integer, BrokerAddress> brokers,
        Map<Integer, String> racks,
        ApiVersionsResponseData versions) {
    public static final int TIMEOUT_MILLIS = 5_000;

    public ClusterView {
        brokers = Collections.unmodifiableMap(new TreeMap<>(brokers));
        racks = Collections.unmodifiableMap(new TreeMap<>(racks));
    }

    /** A view without racks. */
    public ClusterView(
            @Nullable String clusterId, Map<Integer, BrokerAddress> brokers, ApiVersionsResponseData versions) {
        this(clusterId, brokers, Map.of(), versions);
    }

    /** Asks the broker on a new connection, which needs no permission. */
    public static CompletableFuture<ClusterView> of(BrokerClient client, Node broker) {
        return client.onNewConnection(broker, TIMEOUT_MILLIS, connection -> of(connection, broker));
    }

    public static CompletableFuture<ClusterView> of(BrokerConnection connection, Node broker) {
        return BrokerCalls.metadata(connection, broker, new MetadataRequest.Builder(List.of(), false), TIMEOUT_MILLIS)
                .thenCompose(metadata -> connection
                        .call(new ApiVersionsRequest.Builder(), TIMEOUT_MILLIS)
                        .thenApply(supported -> of(metadata, (ApiVersionsResponse) supported)));
    }

    private static ClusterView of(MetadataResponse metadata, ApiVersionsResponse supported) {
        return new ClusterView(
                metadata.clusterId(),
                metadata.brokers().stream()
                        .collect(Collectors.toMap(Node::id, one -> new BrokerAddress(one.host(), one.port()))),
                metadata.brokers().stream().filter(Node::hasRack).collect(Collectors.toMap(Node::id, Node::rack)),
                supported.data());
    }
}
