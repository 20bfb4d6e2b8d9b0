package io.muster.session;

import io.muster.core.collection.SafeCopies;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where a gateway takes clients, as it announces to the other gateways through the nodes (ADR 11).
 *
 * @param host the gateway as clients reach it
 * @param basePort the port of broker 0; broker n has this plus n, unless it has a spare port
 * @param brokerIds the brokers whose ports are open; none once the gateway drains
 * @param cutOff whether the gateway has not reached the leader of some shard for a while
 */
public record GatewayPresence(String host, int basePort, Set<Integer> brokerIds, boolean cutOff, Details details) {
    /** How often a gateway repeats its presence. */
    public static final Duration INTERVAL = Duration.ofMillis(500);

    /** How long a presence, or a node's list of them, counts without being repeated. */
    public static final Duration LIFETIME = INTERVAL.multipliedBy(6);

    public GatewayPresence {
        brokerIds = SafeCopies.setOf(brokerIds);
    }

    /** A presence without a bootstrap port, spare ports or a rack. */
    public GatewayPresence(String host, int basePort, Set<Integer> brokerIds, boolean cutOff) {
        this(host, basePort, brokerIds, cutOff, Details.NONE);
    }

    /**
     * A gateway's other ports, and its rack.
     *
     * @param bootstrapPort leads to any live broker; 0 if there is none
     * @param sparePorts the open ports that do not follow from the broker's id, by that id
     * @param rack empty if the gateway has none
     * @param rackBrokerIds the brokers in that rack
     */
    public record Details(
            int bootstrapPort, Map<Integer, Integer> sparePorts, String rack, Set<Integer> rackBrokerIds) {
        public static final Details NONE = new Details(0, Map.of(), "", Set.of());

        public Details {
            sparePorts = SafeCopies.mapOf(sparePorts);
            rackBrokerIds = SafeCopies.setOf(rackBrokerIds);
        }
    }

    public AddressScheme addresses() {
        return new AddressScheme(host, basePort, details.sparePorts());
    }

    /** The open ports, by broker id. */
    public SortedMap<Integer, Integer> brokerPorts() {
        AddressScheme addresses = addresses();
        SortedMap<Integer, Integer> ports = new TreeMap<>();
        brokerIds.forEach(id -> ports.put(id, addresses.portOf(id)));
        return ports;
    }

    /** Merges two reports of one address. One may be outdated, so a port or a rack counts only if both name it. */
    public GatewayPresence agreedWith(GatewayPresence other) {
        Map<Integer, Integer> spare = details.sparePorts();
        Map<Integer, Integer> otherSpare = other.details.sparePorts();
        Set<Integer> open = new HashSet<>(brokerIds);
        open.removeIf(id -> !other.brokerIds.contains(id) || !Objects.equals(spare.get(id), otherSpare.get(id)));
        return new GatewayPresence(host, basePort, open, cutOff || other.cutOff, agreed(details, other.details));
    }

    private static Details agreed(Details one, Details other) {
        Map<Integer, Integer> spare = new HashMap<>(one.sparePorts);
        spare.entrySet().retainAll(other.sparePorts.entrySet());
        Set<Integer> inRack = new HashSet<>(one.rackBrokerIds);
        inRack.retainAll(other.rackBrokerIds);
        return new Details(
                one.bootstrapPort == other.bootstrapPort ? one.bootstrapPort : 0,
                spare,
                one.rack.equals(other.rack) ? one.rack : "",
                inRack);
    }

    /** {@code host:basePort}, which identifies the gateway across restarts. */
    public String address() {
        return host + ":" + basePort;
    }
}
