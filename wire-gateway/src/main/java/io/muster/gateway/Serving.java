package io.muster.gateway;

import io.muster.gateway.advertisement.Advertisement;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.KnownBrokers;
import io.muster.gateway.config.GatewayConfig;
import io.muster.gateway.config.GatewayLocation;
import io.muster.gateway.connection.ClientConnection;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.metrics.Meters;
import io.muster.gateway.serving.BrokerProbes;
import io.muster.gateway.serving.ServingCheck;
import io.muster.gateway.serving.Shortfall;
import io.muster.gateway.serving.SilentClients;
import io.muster.gateway.serving.WitnessGroup;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.gateway.upstream.VirtualBrokers;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.Node;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out what the {@link ServingCheck} decides: it changes the advertisement, warns, and closes connections (ADR 27). Thread-safe. */
final class Serving {
    private static final Logger LOG = LoggerFactory.getLogger(Serving.class);

    /** The other gateways must stop advertising this one before its clients ask them. */
    private static final Duration ANNOUNCEMENT_TIME = Duration.ofMillis(100);

    /** Long enough for a client to get the other gateways' addresses. */
    private static final Duration METADATA_TIME = Duration.ofMillis(700);

    /** A load balancer may send a client back here, and its records must flow if it always does. */
    private static final Duration BALANCED_TIME = Duration.ofSeconds(5);

    private final GatewayConfig config;
    private final Advertisement advertisement;
    private final GatewayWarnings warnings;
    private final Set<ClientConnection> connections;
    private final ClientHosts hosts = new ClientHosts();
    private final ServingCheck check;
    private volatile Shortfall shortfall = Shortfall.NONE;

    /** @param connections a live view of the gateway's connections */
    Serving(
            GatewayConfig config,
            BrokerClient client,
            VirtualBrokers brokers,
            Advertisement advertisement,
            GatewayWarnings warnings,
            Set<ClientConnection> connections) {
        this.config = config;
        this.advertisement = advertisement;
        this.warnings = warnings;
        this.connections = connections;
        String pool = advertisesItself()
                ? config.location().host() + ":" + config.location().basePort()
                : "";
        this.check = new ServingCheck(
                pool,
                new BrokerProbes(client, () -> withPorts(brokers)),
                new WitnessGroup(client, client.brokers(), client.config().claimName(), pool),
                new SilentClients(hosts, warnings::onSilentClients),
                this::onChange);
    }

    private static List<Node> withPorts(VirtualBrokers brokers) {
        Map<Integer, BrokerAddress> known = brokers.known();
        known.keySet().retainAll(brokers.ids());
        return KnownBrokers.nodes(known);
    }

    /** See {@link ServingCheck#isReplaced}. */
    boolean isReplaced() {
        return check.isReplaced();
    }

    /** Does nothing for a sidecar, whose clients have no other gateway and die with it. */
    void start(Coordinator coordinator) {
        if (!advertisesItself() || !GatewayLocation.isLoopback(config.location().host())) {
            coordinator.compare(check);
        }
    }

    void withdraw() {
        check.withdraw();
    }

    /** No other gateway sends clients to one that is closed to other machines, or steps aside for it. */
    void setClosed(boolean closed) {
        check.setClosed(closed);
        advertisement.setClosed(closed);
    }

    Shortfall shortfall() {
        return shortfall;
    }

    /** Must be called for each new connection, after it was added to the others. */
    void onConnection(Channel channel, ClientConnection connection) {
        hosts.watch(channel);
        Shortfall now = shortfall;
        if (now.sendsAway(connection.brokerId())) {
            connection.sendAwayAfter(lifetime(now, connection.brokerId()));
        }
    }

    private Duration lifetime(Shortfall now, int brokerId) {
        if (now.brokerIds().contains(brokerId)) {
            return Duration.ZERO;
        }
        if (advertisesItself()) {
            return BALANCED_TIME;
        }
        return advertisement.knowsOthers() ? METADATA_TIME : Duration.ZERO;
    }

    private boolean advertisesItself() {
        return config.advertise() == GatewayConfig.Advertise.SELF;
    }

    private void onChange(Shortfall next) {
        shortfall = next;
        if (next.equals(Shortfall.NONE)) {
            LOG.info("the gateway takes clients again");
        } else {
            LOG.atWarn()
                    .addKeyValue("reason", String.join("; ", next.reasons()))
                    .log("the gateway steps aside");
        }
        advertisement.onShortfall(next);
        warnings.onShortfall(next);
        connections.stream()
                .filter(connection -> next.sendsAway(connection.brokerId()))
                .forEach(connection -> connection.sendAwayAfter(ANNOUNCEMENT_TIME));
    }

    void publishGauges(Meters target) {
        Map<String, BooleanSupplier> reasons =
                Map.of("leaders", () -> shortfall.leaders(), "brokers", () -> shortfall.missesBrokers());
        reasons.forEach((reason, holds) -> target.with("reason", reason)
                .flag(
                        "muster.gateway.stepped.aside",
                        "Whether the gateway leaves clients to other gateways, because it is cut off from leaders or brokers",
                        holds));
        target.flag(
                "muster.gateway.clients.cut.off",
                "Whether most client addresses have fallen silent at this gateway, while one of them reaches another",
                () -> warnings.hasSilentClients() && hosts.areMostSilent());
    }
}
