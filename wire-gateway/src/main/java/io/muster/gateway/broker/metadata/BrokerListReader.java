package io.muster.gateway.broker.metadata;

import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.session.BrokerListing;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Utils;

/** Lists the brokers with a Metadata request for no topic, which needs no permission. */
public final class BrokerListReader implements BrokerListing {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final long MAX_QUEUED_MILLIS = 5_000;

    private final KnownBrokers known;
    private final BrokerCalls calls;

    public BrokerListReader(BrokerClient client) {
        this.known = client.brokers();
        this.calls = new BrokerCalls(client, TIMEOUT_MILLIS, MAX_QUEUED_MILLIS);
    }

    @Override
    public CompletableFuture<Brokers> read() {
        return known.askAny(broker -> calls.metadata(broker, List.of())).thenApply(this::brokers);
    }

    private Brokers brokers(MetadataResponse metadata) {
        Map<Integer, Broker> byId = new TreeMap<>();
        known.brokers().forEach(node -> byId.put(node.id(), broker(node, false)));
        metadata.brokers().forEach(node -> byId.put(node.id(), broker(node, true)));
        return new Brokers(Objects.requireNonNullElse(metadata.clusterId(), ""), List.copyOf(byId.values()));
    }

    private static Broker broker(Node node, boolean live) {
        return new Broker(
                node.id(), Utils.formatAddress(node.host(), node.port()), node.hasRack() ? node.rack() : "", live);
    }
}
