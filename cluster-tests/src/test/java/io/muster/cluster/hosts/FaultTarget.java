package io.muster.cluster.hosts;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The hosts that a fault involves.
 *
 * @param node carries connections to group coordinators and to a transaction coordinator
 * @param broker the one that most of that node's client connections lead to
 */
record FaultTarget(String node, String leader, String broker) {
    private static final int FIRST_BROKER_PORT = 19093;
    private static final Duration TRAFFIC_LIMIT = Duration.ofSeconds(8);

    static FaultTarget choose(Lab lab, HostFault fault) throws IOException {
        if (lab.route() == ClientRoute.KAFKA) {
            return new FaultTarget("-", "-", Lab.BROKERS.get(1));
        }
        Instant deadline = Instant.now().plus(Lab.START_LIMIT);
        while (Instant.now().isBefore(deadline)) {
            NodeScrape before = NodeScrape.of(lab);
            AtomicReference<NodeScrape> now = new AtomicReference<>(before);
            Predicate<String> fits = node -> now.get().leaders().size() == 1
                    && now.get().leaders().contains(node) == fault.strikesLeader()
                    && Stream.of("CONSUMER_GROUP_HEARTBEAT", "END_TXN")
                            .allMatch(api -> now.get().requests(node, api) > before.requests(node, api));
            if (Waits.holdsWithin(TRAFFIC_LIMIT, () -> {
                now.set(NodeScrape.of(lab));
                return Lab.NODES.stream().anyMatch(fits);
            })) {
                String node = Lab.NODES.stream().filter(fits).findFirst().orElseThrow();
                return new FaultTarget(node, now.get().leaders().get(0), busiestBroker(lab, node));
            }
            dealAgain(lab, fault, now.get().leaders());
        }
        throw new AssertionError("no node for " + fault + " carries both heartbeats and transactions");
    }

    /** The balancer deals connections out by chance, so this closes those that went to the wrong nodes. */
    private static void dealAgain(Lab lab, HostFault fault, List<String> leaders) throws IOException {
        for (String node : Lab.NODES) {
            if (leaders.contains(node) != fault.strikesLeader()) {
                lab.network
                        .run(Lab.BALANCER, "ss", "--kill", "--tcp", "dst", lab.network.address(node))
                        .orThrow();
            }
        }
    }

    private static String busiestBroker(Lab lab, String node) throws IOException {
        String sockets = lab.network.run(node, "ss", "-Htn").orThrow();
        return Collections.max(
                Lab.BROKERS,
                Comparator.comparingLong(broker -> sockets.lines()
                        .filter(line -> line.contains(":" + (FIRST_BROKER_PORT + Lab.BROKERS.indexOf(broker))))
                        .count()));
    }

    List<String> peers() {
        return Lab.NODES.stream().filter(other -> !other.equals(node)).toList();
    }

    String otherFollower() {
        return peers().stream()
                .filter(other -> !other.equals(leader))
                .findFirst()
                .orElseThrow();
    }
}
