package io.muster.gateway.advertisement;

import io.muster.gateway.config.GatewayConfig;
import io.muster.gateway.config.GatewayLocation;
import io.muster.gateway.coordinator.AdvertisedGateway;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.serving.Shortfall;
import io.muster.gateway.upstream.VirtualBrokers;
import io.muster.session.AddressScheme;
import io.muster.session.BootstrapServers;
import io.muster.session.GatewayPresence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Announces a gateway's open ports to the other gateways, and advertises theirs to its clients. Does nothing under {@code advertise: self}. */
public final class Advertisement implements AdvertisedGateway {
    private static final Logger LOG = LoggerFactory.getLogger(Advertisement.class);

    private final GatewayConfig config;
    private final Supplier<AddressScheme> addresses;
    private final IntSupplier bootstrapPort;
    private final VirtualBrokers brokers;
    private final Coordinator coordinator;
    private volatile boolean withdrawn;
    private volatile boolean closed;
    private volatile List<GatewayPresence> live = List.of();
    private volatile Shortfall shortfall = Shortfall.NONE;

    /** The other gateways of the last list that had one that served. A gateway that is cut off from all nodes sends its clients there. */
    private volatile List<GatewayPresence> lastOthers = List.of();

    /** @param bootstrapPort gives 0 unless one is open */
    public Advertisement(
            GatewayConfig config,
            Supplier<AddressScheme> addresses,
            IntSupplier bootstrapPort,
            VirtualBrokers brokers,
            Coordinator coordinator) {
        this.config = config;
        this.addresses = addresses;
        this.bootstrapPort = bootstrapPort;
        this.brokers = brokers;
        this.coordinator = coordinator;
    }

    public void announce() {
        if (config.advertise() == GatewayConfig.Advertise.ALL) {
            coordinator.advertise(this);
        }
    }

    /** Makes all gateways stop advertising this one. */
    public void withdraw() {
        withdrawn = true;
        announce();
    }

    /** Like {@link #withdraw}, for as long as this gateway refuses the clients of other machines. */
    public void setClosed(boolean next) {
        if (closed != next) {
            closed = next;
            announce();
        }
    }

    /** Makes all gateways advertise others for what this one cannot serve. */
    public void onShortfall(Shortfall next) {
        shortfall = next;
        announce();
        spread();
    }

    /** Whether this gateway's responses can lead clients to another. */
    public boolean knowsOthers() {
        return !lastOthers.isEmpty();
    }

    @Override
    public GatewayPresence presence(boolean cutOff) {
        return offer(withdrawn || closed ? Set.of() : shortfall.keptOf(brokers.ids()), cutOff || shortfall.leaders());
    }

    /** The open ports, by broker id. */
    public SortedMap<Integer, Integer> brokerPorts() {
        return offer(brokers.ids(), false).brokerPorts();
    }

    /** The nodes may not list this gateway yet, or list it as it was before a restart. */
    public String bootstrapServers() {
        GatewayPresence own = presence(false);
        List<GatewayPresence> gateways = new ArrayList<>(live);
        gateways.removeIf(gateway -> gateway.address().equals(own.address()));
        gateways.add(own);
        return BootstrapServers.over(gateways);
    }

    private GatewayPresence offer(Set<Integer> brokerIds, boolean cutOff) {
        GatewayLocation location = config.location();
        Map<Integer, Integer> spare = new TreeMap<>(addresses.get().sparePorts());
        spare.keySet().retainAll(brokerIds);
        Set<Integer> inRack = new TreeSet<>(brokerIds);
        inRack.removeIf(id -> !brokers.isInRack(id, location.rack()));
        return new GatewayPresence(
                location.host(),
                location.basePort(),
                brokerIds,
                cutOff,
                new GatewayPresence.Details(bootstrapPort.getAsInt(), spare, location.rack(), inRack));
    }

    @Override
    public void liveGateways(List<GatewayPresence> gateways) {
        live = gateways;
        spread();
        LOG.atInfo()
                .addKeyValue("bootstrap.servers", bootstrapServers())
                .addKeyValue("gateways", gateways)
                .log("the live gateways changed");
    }

    private synchronized void spread() {
        if (config.advertise() != GatewayConfig.Advertise.ALL) {
            return;
        }
        List<GatewayPresence> listed = live;
        String own = presence(false).address();
        List<GatewayPresence> others = listed.stream()
                .filter(gateway -> !gateway.address().equals(own)
                        && !gateway.cutOff()
                        && !gateway.brokerIds().isEmpty())
                .toList();
        if (!others.isEmpty()) {
            lastOthers = others;
        }
        List<GatewayPresence> gateways = shortfall.leaders() && others.isEmpty() ? lastOthers : listed;
        brokers.advertiseAt(BrokerSpread.over(gateways));
        brokers.lostGateways().onLive(gateways, System.nanoTime());
    }
}
