package io.muster.gateway.direct;

import io.muster.gateway.config.DirectListener;
import io.muster.gateway.upstream.BrokerAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;

/**
 * The next steps to a layout, in their order. A broker goes on advertising Muster for as long as it has offsets.
 *
 * @param settings lines of {@code server.properties}, for each broker that needs a change
 * @param replicas for each partition of the offsets that must move
 */
public record LayoutPlan(Map<Integer, List<String>> settings, Map<Integer, List<Integer>> replicas) {
    public static final LayoutPlan NONE = new LayoutPlan(Map.of(), Map.of());

    /**
     * What an operator wants.
     *
     * @param coordinators empty for those that advertise Muster now
     * @param port the direct listener's at a broker that lacks it, or the next one that no broker of its host has
     */
    public record Goal(DirectListener listener, ListenerProtocols protocols, Set<Integer> coordinators, int port) {
        /** In the order of their ids. */
        public List<Integer> coordinatorsIn(BrokerLayout layout) {
            return List.copyOf(
                    new TreeSet<>(coordinators.isEmpty() ? layout.coordinators().keySet() : coordinators));
        }
    }

    /** Why there can be no plan. */
    public static Optional<String> obstacle(BrokerLayout layout, Goal goal) {
        List<Integer> chosen = goal.coordinatorsIn(layout);
        if (!layout.unknown().isEmpty()) {
            return Optional.of("A plan needs the whole layout");
        }
        if (layout.brokers().values().stream()
                .anyMatch(broker -> broker.settings().isInternal())) {
            return Optional.of(
                    "Give the direct listener a new name, and let Muster and this check bootstrap at another listener");
        }
        if (chosen.isEmpty()) {
            return Optional.of("Choose the brokers for the offsets with --coordinator-brokers");
        }
        if (!layout.live().keySet().containsAll(chosen)) {
            return Optional.of("The coordinator brokers must be among the live ones, "
                    + layout.live().keySet());
        }
        if (chosen.size() < replicationFactor(layout)) {
            return Optional.of("The offsets have " + replicationFactor(layout)
                    + " replicas, and need as many coordinator brokers");
        }
        return advertisedPorts(layout, chosen).containsValue(0)
                ? Optional.of(goal.listener() + " needs a port for each present and each new coordinator broker")
                : Optional.empty();
    }

    /** What the steps may harm. */
    public List<String> risks(BrokerLayout layout, Goal goal) {
        List<String> risks = new ArrayList<>();
        layout.brokers().forEach((id, broker) -> {
            if (settings.containsKey(id) && broker.settings().advertised().isPresent()) {
                risks.add("Broker " + id
                        + " has the listener already, so its new settings affect any client that uses it");
            }
        });
        if (!settings.isEmpty() && goal.protocols().dropsTls()) {
            risks.add("The brokers use TLS, but would get a listener without it, because gateway.tls is not set");
        }
        long racks = racks(layout, goal.coordinatorsIn(layout));
        if (racks
                < Math.min(
                        replicationFactor(layout), racks(layout, layout.live().keySet()))) {
            risks.add("The coordinator brokers span only " + racks + " rack(s), and hold the offsets of all groups");
        }
        return risks;
    }

    private static long racks(BrokerLayout layout, Collection<Integer> ids) {
        return layout.live().values().stream()
                .filter(broker -> ids.contains(broker.id()))
                .map(Node::rack)
                .distinct()
                .count();
    }

    /** There must be no {@link #obstacle}. */
    public static LayoutPlan of(BrokerLayout layout, Goal goal) {
        List<Integer> chosen = goal.coordinatorsIn(layout);
        int factor = replicationFactor(layout);
        Map<Integer, List<Integer>> replicas = new TreeMap<>();
        layout.offsets().stream()
                .filter(partition -> !chosen.containsAll(partition.replicaNodes()))
                .map(partition -> partition.partitionIndex())
                .forEach(index ->
                        replicas.put(index, acrossRacks(layout, chosen, index).subList(0, factor)));
        return new LayoutPlan(settings(layout, goal), replicas);
    }

    private static Map<Integer, List<String>> settings(BrokerLayout layout, Goal goal) {
        Map<Integer, Integer> musterPorts = advertisedPorts(layout, goal.coordinatorsIn(layout));
        Set<BrokerAddress> taken = new HashSet<>();
        layout.brokers()
                .values()
                .forEach(broker -> taken.addAll(broker.settings().allBound()));
        Map<Integer, List<String>> lines = new TreeMap<>();
        layout.brokers().forEach((id, broker) -> {
            ListenerSettings now = broker.settings();
            BrokerAddress bound =
                    now.bound().orElseGet(() -> take(now.upstream().host(), goal.port(), taken));
            Integer musterPort = musterPorts.get(id);
            BrokerAddress advertised = musterPort == null
                    ? now.advertised()
                            .filter(at -> !goal.listener().includes(at))
                            .orElse(bound)
                    : now.advertised()
                            .filter(at -> goal.listener().includes(at) && at.port() == musterPort)
                            .orElse(new BrokerAddress(goal.listener().host(), musterPort));
            String protocol = musterPort == null
                    ? goal.protocols().ofOthers()
                    : goal.protocols().ofCoordinators();
            if (!now.advertised().equals(Optional.of(advertised))
                    || !now.protocol().equals(protocol)) {
                lines.put(id, now.linesFor(bound.port(), advertised, protocol));
            }
        });
        return lines;
    }

    private static BrokerAddress take(String host, int port, Set<BrokerAddress> taken) {
        BrokerAddress address = new BrokerAddress(host, port);
        return taken.add(address) ? address : take(host, port + 1, taken);
    }

    /** A broker keeps its port unless it shares it. It gets 0 if none is free. */
    private static Map<Integer, Integer> advertisedPorts(BrokerLayout layout, List<Integer> chosen) {
        Map<Integer, Integer> now = layout.coordinators();
        Set<Integer> ids = new TreeSet<>(now.keySet());
        ids.retainAll(layout.replicas().keySet());
        ids.addAll(chosen);
        Iterator<Integer> free = IntStream.rangeClosed(
                        layout.listener().firstPort(), layout.listener().lastPort())
                .filter(port -> !now.containsValue(port))
                .iterator();
        Map<Integer, Integer> ports = new TreeMap<>();
        for (int id : ids) {
            Integer port = now.get(id);
            if (port == null || ports.containsValue(port)) {
                port = free.hasNext() ? free.next() : 0;
            }
            ports.put(id, port);
        }
        return ports;
    }

    /** The median, because a partition that is being moved has more replicas. */
    private static int replicationFactor(BrokerLayout layout) {
        List<Integer> counts = layout.offsets().stream()
                .map(partition -> partition.replicaNodes().size())
                .sorted()
                .toList();
        return counts.get((counts.size() - 1) / 2);
    }

    /** The brokers take turns to come first, and one of each rack comes before the others. */
    private static List<Integer> acrossRacks(BrokerLayout layout, List<Integer> chosen, int partition) {
        List<Integer> rotated = new ArrayList<>(chosen);
        Collections.rotate(rotated, -partition);
        Map<String, Integer> firstOfRack = new LinkedHashMap<>();
        rotated.forEach(id -> firstOfRack.putIfAbsent(
                String.valueOf(Objects.requireNonNull(layout.live().get(id)).rack()), id));
        return Stream.concat(firstOfRack.values().stream(), rotated.stream())
                .distinct()
                .toList();
    }
}
