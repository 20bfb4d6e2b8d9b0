package io.muster.gateway.netty;

import io.muster.gateway.kafka.AddressScheme;
import io.muster.gateway.kafka.BrokerAddress;
import io.muster.session.GatewayPresence;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Chooses a gateway for each broker by rendezvous hashing with bounded load. Without the bound, one cluster in nine with three brokers
 * and three gateways would have all brokers on one gateway. All gateways must compute the same result, whatever their version.
 */
final class BrokerSpread {
    private BrokerSpread() {}

    /** The address of each broker for which any of the gateways has a port, by broker id. */
    static SortedMap<Integer, BrokerAddress> over(List<GatewayPresence> gateways) {
        SortedSet<Integer> brokerIds = new TreeSet<>();
        gateways.forEach(gateway -> brokerIds.addAll(gateway.brokerIds()));
        Map<String, Integer> loads = new HashMap<>();
        SortedMap<Integer, BrokerAddress> spread = new TreeMap<>();
        for (int brokerId : brokerIds) {
            List<GatewayPresence> candidates = candidates(gateways, brokerId);
            int share = (brokerIds.size() + candidates.size() - 1) / candidates.size();
            Comparator<GatewayPresence> byRoom =
                    Comparator.comparing(gateway -> loads.getOrDefault(gateway.address(), 0) < share);
            GatewayPresence chosen = candidates.stream()
                    .max(byRoom.thenComparing(gateway -> weight(gateway, brokerId)))
                    .orElseThrow();
            loads.merge(chosen.address(), 1, Integer::sum);
            spread.put(brokerId, new AddressScheme(chosen.host(), chosen.basePort()).addressOf(brokerId));
        }
        return spread;
    }

    /** Without a quorum all gateways are cut off, and all still pass records. */
    private static List<GatewayPresence> candidates(List<GatewayPresence> gateways, int brokerId) {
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
