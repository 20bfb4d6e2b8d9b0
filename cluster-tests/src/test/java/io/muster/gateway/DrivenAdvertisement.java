package io.muster.gateway;

import io.muster.gateway.channel.NettyTransport;
import io.muster.gateway.config.GatewayConfig;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.VirtualBrokers;
import io.muster.gateway.serving.Shortfall;

/** Gives the simulation the product's {@link Advertisement}, for a gateway without sockets. */
public final class DrivenAdvertisement {
    public static final int BASE_PORT = 9000;

    private static final GatewayPorts NO_SPARE_PORTS = closedPorts();

    private final Advertisement advertisement;

    public DrivenAdvertisement(String host, VirtualBrokers brokers, Coordinator coordinator) {
        this.advertisement = new Advertisement(config(host), NO_SPARE_PORTS, brokers, coordinator);
    }

    private static GatewayConfig config(String host) {
        return GatewayConfig.of("127.0.0.1", host, BASE_PORT);
    }

    private static GatewayPorts closedPorts() {
        try (GatewayPorts ports =
                new GatewayPorts(config("unused"), NettyTransport.best(), System::nanoTime, (channel, broker) -> {})) {
            return ports;
        }
    }

    public void announce() {
        advertisement.announce();
    }

    public void onShortfall(Shortfall next) {
        advertisement.onShortfall(next);
    }

    public boolean knowsOthers() {
        return advertisement.knowsOthers();
    }
}
