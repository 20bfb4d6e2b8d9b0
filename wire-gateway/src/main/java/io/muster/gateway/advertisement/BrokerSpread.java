package io.muster.gateway.advertisement;

import io.muster.gateway.upstream.BrokerAddress;
import io.muster.session.GatewayPresence;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Chooses a gateway for each broker, in the broker's rack if it can, by rendezvous hashing with bounded load. Without the bound, one
 * cluster in nine with three brokers and three gateways would have all brokers on one gateway. All gateways must compute the same result,
 * whatever their version.
 */
final class BrokerSpread {
    private final List<GatewayPresence> gateways;
    private final SortedSet<Integer> brokerIds = new TreeSet<>();
    private final Map<String, Integer> loads = new HashMap<>();
    private final NavigableMap<Integer, GatewayPresence> chosen = new TreeMap<>();

    private BrokerSpread(List<GatewayPresence> gateways) {
        this.gateways = gateways;
        gateways.forEach(gateway -> brokerIds.addAll(gateway.brokerIds()));
    }

    /** The address of each broker for which any of the gateways has a port, by broker id. */
    static SortedMap<Integer, BrokerAddress> over(List<GatewayPresence> gateways) {
        return new BrokerSpread(gateways).compute();
    }

    private SortedMap<Integer, BrokerAddress> compute() {
        brokerIds.forEach(this::chooseInRack);
        boolean usesRacks = !chosen.isEmpty();
        for (int brokerId : brokerIds) {
            if (!chosen.containsKey(brokerId)) {
                choose(brokerId, candidates(brokerId), brokerIds.size());
            }
        }
        if (usesRacks && loads.size() == 1) {
            nameSecondGateway();
        }
        SortedMap<Integer, BrokerAddress> spread = new TreeMap<>();
        chosen.forEach((brokerId, gateway) -> spread.put(brokerId, BrokerAddress.in(gateway.addresses(), brokerId)));
        return spread;
    }

    private void chooseInRack(int brokerId) {
        List<GatewayPresence> inRack = candidates(brokerId).stream()
                .filter(gateway -> gateway.details().rackBrokerIds().contains(brokerId))
                .toList();
        int rackBrokers = inRack.stream()
                .mapToInt(gateway -> gateway.details().rackBrokerIds().size())
                .max()
                .orElse(0);
        if (!inRack.isEmpty()) {
            choose(brokerId, inRack, rackBrokers);
        }
    }

    /** Clients that know only one gateway have nobody to ask when it fails. So one broker gives up its rack, unless it is the only one. */
    private void nameSecondGateway() {
        for (int brokerId : chosen.tailMap(chosen.firstKey(), false).descendingKeySet()) {
            List<GatewayPresence> others = candidates(brokerId).stream()
                    .filter(gateway -> !loads.containsKey(gateway.address()))
                    .toList();
            if (!others.isEmpty()) {
                choose(brokerId, others, 1);
                return;
            }
        }
    }

    /** @param brokers how many brokers these candidates share */
    private void choose(int brokerId, List<GatewayPresence> candidates, int brokers) {
        int share = (brokers + candidates.size() - 1) / candidates.size();
        Comparator<GatewayPresence> byRoom =
                Comparator.comparing(gateway -> loads.getOrDefault(gateway.address(), 0) < share);
        GatewayPresence best = candidates.stream()
                .max(byRoom.thenComparingLong(gateway -> weight(gateway, brokerId)))
                .orElseThrow();
        loads.merge(best.address(), 1, Integer::sum);
        chosen.put(brokerId, best);
    }

    /** Without a quorum all gateways are cut off, and all still pass records. */
    private List<GatewayPresence> candidates(int brokerId) {
        List<GatewayPresence> open = gateways.stream()
                .filter(gateway -> gateway.brokerIds().contains(brokerId))
                .toList();
        List<GatewayPresence> served =
                open.stream().filter(gateway -> !gateway.cutOff()).toList();
        return served.isEmpty() ? open : served;
    }

    private static long weight(GatewayPresence gateway, int brokerId) {
        byte[] pair = (gateway.address() + "/" + brokerId).getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(pair).getMostSignificantBits();
    }
}
