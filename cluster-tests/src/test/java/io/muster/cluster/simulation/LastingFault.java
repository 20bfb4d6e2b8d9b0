package io.muster.cluster.simulation;

import io.muster.cluster.simulation.gateway.SimulatedGateway;
import io.muster.cluster.simulation.machine.Links;
import io.muster.cluster.simulation.node.SimulatedNode;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The kinds of single faults that leave a majority and a gateway connected. A machine is a node with its gateway. */
enum LastingFault {
    NODE_FROM_NODE(9),
    GATEWAY_FROM_NODE(27),
    MACHINE_FROM_MACHINE(9),
    MACHINE_FROM_PEERS(9),
    GATEWAY_FROM_BROKER(27),
    GATEWAY_FROM_ALL_BROKERS(9),
    GATEWAY_FROM_CLIENTS(9),
    VANISHED_MACHINE(3),
    /** The survivors then move the leadership, as they do to spread their shards. */
    VANISHED_MACHINE_AND_NEW_LEADER(3),
    HUNG_DISK(3);

    /** The longest that {@code HungDiskHandOver} takes. */
    private static final long HAND_OVER_MILLIS = 6_500;

    private static final long SPREAD_MILLIS = 12_000;
    private static final List<String> BROKERS = List.of(Links.broker(0), Links.broker(1), Links.broker(2));

    private final int variants;

    LastingFault(int variants) {
        this.variants = variants;
    }

    /** Three machines, times three directions, times three other ends, as far as the kind has them. */
    int variants() {
        return variants;
    }

    /** How long a member may commit nothing. A client whose connections nobody can close waits out two request timeouts first. */
    long boundMillis() {
        return switch (this) {
            case GATEWAY_FROM_CLIENTS, VANISHED_MACHINE, VANISHED_MACHINE_AND_NEW_LEADER -> 75_000;
            default -> 15_000;
        };
    }

    /** Variant 0 is the worst: it strikes the leader's machine, in both directions, on a link that is in use. */
    void strike(SimulatedCluster cluster, int variant) {
        int id = (cluster.leader().orElseThrow().node().id() + variant) % 3;
        int otherEnd = variant / 9;
        int peer = (id + 1 + otherEnd) % 3;
        Cut cut = new Cut(cluster, Direction.values()[variant / 3 % 3]);
        List<String> node = List.of(Links.node(id));
        List<String> gateway = List.of(Links.gateway(id));
        switch (this) {
            case NODE_FROM_NODE -> cut.between(node, List.of(Links.node(peer)));
            case GATEWAY_FROM_NODE -> cut.between(node, List.of(Links.gateway(peer)));
            case MACHINE_FROM_MACHINE -> cut.between(machine(id), machine(peer));
            case MACHINE_FROM_PEERS -> cut.between(machine(id), peersOf(id));
            case GATEWAY_FROM_BROKER ->
                cut.between(
                        gateway,
                        List.of(Links.broker((brokerAt(cluster.gateways().get(id)) + otherEnd) % 3)));
            case GATEWAY_FROM_ALL_BROKERS -> cut.between(gateway, BROKERS);
            case GATEWAY_FROM_CLIENTS -> cut.between(gateway, List.of(Links.CLIENTS));
            case VANISHED_MACHINE ->
                Stream.of(peersOf(id), BROKERS, List.of(Links.CLIENTS))
                        .forEach(others -> cut.between(machine(id), others));
            case VANISHED_MACHINE_AND_NEW_LEADER -> {
                VANISHED_MACHINE.strike(cluster, variant);
                cluster.time()
                        .after(
                                SPREAD_MILLIS,
                                () -> cluster.leader().orElseThrow().raft().resign());
            }
            case HUNG_DISK -> hangDisk(cluster, cluster.node(id));
        }
    }

    static void heal(SimulatedCluster cluster) {
        cluster.time().trace("the fault ends");
        cluster.links().heal();
        cluster.nodes().forEach(node -> node.disk().setHung(false));
    }

    private static void hangDisk(SimulatedCluster cluster, SimulatedNode node) {
        cluster.time().trace("the disk of %s hangs", node);
        node.disk().setHung(true);
        if (cluster.has(Safeguard.HUNG_DISK_HAND_OVER)) {
            cluster.time().after(HAND_OVER_MILLIS, node.process().orElseThrow().raft()::resign);
        }
    }

    private static int brokerAt(SimulatedGateway gateway) {
        return IntStream.range(0, BROKERS.size())
                .filter(id -> gateway.advertisedHost(id).equals(gateway.host()))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> machine(int id) {
        return List.of(Links.node(id), Links.gateway(id));
    }

    private static List<String> peersOf(int id) {
        return Stream.of(id + 1, id + 2)
                .flatMap(peer -> machine(peer % 3).stream())
                .toList();
    }

    private enum Direction {
        BOTH,
        OUTBOUND,
        INBOUND
    }

    private record Cut(SimulatedCluster cluster, Direction direction) {
        void between(List<String> hosts, List<String> others) {
            cluster.time().trace("%s is cut from %s: %s", hosts, others, direction);
            if (direction != Direction.INBOUND) {
                cluster.links().cut(hosts, others);
            }
            if (direction != Direction.OUTBOUND) {
                cluster.links().cut(others, hosts);
            }
        }
    }
}
