package io.muster.cluster.simulation.gateway;

import io.muster.cluster.simulation.Safeguard;
import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.SimulatedConfig;
import io.muster.cluster.simulation.machine.Links;
import io.muster.gateway.advertisement.Advertisement;
import io.muster.gateway.broker.BrokerNetwork;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.config.GatewayConfig;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.serving.BrokerProbes;
import io.muster.gateway.serving.ServingCheck;
import io.muster.gateway.serving.Shortfall;
import io.muster.gateway.serving.SilentClients;
import io.muster.gateway.serving.WitnessGroup;
import io.muster.gateway.upstream.VirtualBrokers;
import io.muster.session.AddressScheme;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.OptionalLong;
import java.util.Set;

/** Stands in for {@code Serving} and {@code ClientHosts}, which need sockets. The product decides when to step aside (ADR 27). */
public final class SimulatedServing implements SilentClients.Addresses {
    static final int BASE_PORT = 9000;

    private static final Duration ANNOUNCEMENT_TIME = Duration.ofMillis(100);
    private static final Duration METADATA_TIME = Duration.ofMillis(700);

    /** How long the kernel takes to show that a host is silent. */
    private static final long SILENT_MILLIS = 12_000;

    private final SimulatedCluster cluster;
    private final String host;
    private final Coordinator coordinator;
    private final Advertisement advertisement;
    private final Set<GatewayConnection> connections = new LinkedHashSet<>();
    private Shortfall shortfall = Shortfall.NONE;
    private boolean warns;
    private OptionalLong clientsHeardAt = OptionalLong.empty();

    SimulatedServing(SimulatedCluster cluster, String host, VirtualBrokers brokers, Coordinator coordinator) {
        this.cluster = cluster;
        this.host = host;
        this.coordinator = coordinator;
        this.advertisement = new Advertisement(
                GatewayConfig.of("127.0.0.1", host, BASE_PORT),
                () -> new AddressScheme(host, BASE_PORT),
                () -> 0,
                brokers,
                coordinator);
    }

    void start(BrokerNetwork network, KnownBrokers known) {
        advertisement.announce();
        coordinator.compare(new ServingCheck(
                "",
                new BrokerProbes(network, known::brokers),
                new WitnessGroup(network, known, SimulatedConfig.CLAIM_NAME, ""),
                new SilentClients(this, addresses -> warns = !addresses.isEmpty()),
                this::onChange));
    }

    public Shortfall shortfall() {
        return shortfall;
    }

    public boolean warnsOfSilentClients() {
        return warns;
    }

    public void onConnection(GatewayConnection connection) {
        connections.removeIf(GatewayConnection::isFinished);
        connections.add(connection);
        if (shortfall.sendsAway(connection.brokerId())) {
            boolean namesOthers =
                    advertisement.knowsOthers() && !shortfall.brokerIds().contains(connection.brokerId());
            connection.sendAwayAfter(namesOthers ? METADATA_TIME : Duration.ZERO);
        }
    }

    private void onChange(Shortfall next) {
        if (!cluster.has(Safeguard.STEPPING_ASIDE)) {
            return;
        }
        cluster.time().trace("%s has %s", host, next);
        cluster.checks().onShortfall(next);
        shortfall = next;
        advertisement.onShortfall(next);
        connections.stream()
                .filter(connection -> next.sendsAway(connection.brokerId()))
                .forEach(connection -> connection.sendAwayAfter(ANNOUNCEMENT_TIME));
    }

    @Override
    public Set<String> silent(Set<String> connectedElsewhere) {
        long now = cluster.time().now();
        if (cluster.links().worksBothWays(host, Links.CLIENTS)) {
            clientsHeardAt = isConnected(Links.CLIENTS) ? OptionalLong.of(now) : OptionalLong.empty();
        }
        return now - clientsHeardAt.orElse(now) >= SILENT_MILLIS ? Set.of(Links.CLIENTS) : Set.of();
    }

    @Override
    public boolean isConnected(String client) {
        return cluster.links().worksBothWays(host, client)
                && !connections.stream().allMatch(GatewayConnection::isFinished);
    }
}
