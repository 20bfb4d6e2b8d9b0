package io.muster.gateway.netty;

import io.muster.gateway.coordinator.AdvertisedGateway;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.kafka.VirtualBrokers;
import io.muster.session.GatewayPresence;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offers a gateway's open ports to the other gateways, and shows theirs to its clients. Does nothing under {@code advertise: self}. */
final class Advertisement implements AdvertisedGateway {
    private static final Logger LOG = LoggerFactory.getLogger(Advertisement.class);

    private final GatewayConfig config;
    private final VirtualBrokers brokers;
    private final Coordinator coordinator;
    private volatile boolean withdrawn;

    Advertisement(GatewayConfig config, VirtualBrokers brokers, Coordinator coordinator) {
        this.config = config;
        this.brokers = brokers;
        this.coordinator = coordinator;
    }

    void announce() {
        if (config.advertise() == GatewayConfig.Advertise.ALL) {
            coordinator.advertise(this);
        }
    }

    /** Tells all gateways to name this one no longer. */
    void withdraw() {
        withdrawn = true;
        announce();
    }

    @Override
    public GatewayPresence presence(boolean cutOff) {
        return new GatewayPresence(
                config.advertisedHost(), config.basePort(), withdrawn ? Set.of() : brokers.ids(), cutOff);
    }

    @Override
    public void liveGateways(List<GatewayPresence> gateways) {
        brokers.showAt(BrokerSpread.over(gateways));
        LOG.atInfo().addKeyValue("gateways", gateways).log("the live gateways changed");
    }
}
