package io.muster.quickstart;

import io.muster.server.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Directories and ports of one quickstart.
 *
 * @param directory the quickstart's root directory
 * @param kafkaPort the broker's port, of which clients need not know
 * @param nodes the Muster nodes
 */
record QuickstartLayout(
        Path directory, int kafkaPort, int controllerPort, List<NodeLayout> nodes, QuickstartSecurity security) {
    static final int NODES = 3;

    /** Distance between the ports of two gateways, so that each has room for more brokers. */
    private static final int GATEWAY_STEP = 10;

    /** Distance from a gateway's port to that of its node's console. */
    private static final int CONSOLE_STEP = 5;

    static final String HOST = "127.0.0.1";

    /**
     * One node.
     *
     * @param id from 1
     * @param gatewayPort where clients bootstrap
     * @param rpcPort where gateways and operators connect
     */
    record NodeLayout(int id, Path directory, int gatewayPort, int raftPort, int rpcPort, int consolePort) {
        String name() {
            return "node-" + id;
        }

        /** The gateway's port for the quickstart's broker. */
        int brokerPort() {
            return gatewayPort + 1;
        }

        String gateway() {
            return HOST + ":" + gatewayPort;
        }

        String rpc() {
            return HOST + ":" + rpcPort;
        }

        String raft() {
            return HOST + ":" + raftPort;
        }
    }

    /**
     * Lays out a quickstart.
     *
     * @param port of the first gateway; the others follow in steps of ten
     */
    static QuickstartLayout of(Path directory, int port, boolean secure) throws IOException, QuickstartException {
        List<Integer> kept = KeptPorts.of(directory, 2 + 2 * NODES);
        List<NodeLayout> nodes = new ArrayList<>();
        for (int id = 1; id <= NODES; id++) {
            nodes.add(new NodeLayout(
                    id,
                    directory.resolve("node-" + id),
                    gatewayPort(port, id),
                    kept.get(2 * id),
                    kept.get(2 * id + 1),
                    consolePort(gatewayPort(port, id))));
        }
        return new QuickstartLayout(
                directory, kept.get(0), kept.get(1), nodes, new QuickstartSecurity(directory, secure));
    }

    /** The same in every run if it is free, so that an open page finds the console again. */
    private static int consolePort(int gatewayPort) throws IOException {
        int usual = gatewayPort + CONSOLE_STEP;
        return FreePorts.isFree(usual) ? usual : FreePorts.find(1).get(0);
    }

    /** The URL of a node's console. */
    String console(NodeLayout node) {
        return (security.tls() ? "https://" : "http://") + HOST + ":" + node.consolePort() + "/";
    }

    static IntStream gatewayPorts(int first) {
        return IntStream.rangeClosed(1, NODES).map(id -> gatewayPort(first, id));
    }

    private static int gatewayPort(int port, int id) {
        return port + (id - 1) * GATEWAY_STEP;
    }

    /** The properties with which a Kafka client reaches the gateways. */
    Map<String, Object> clientProperties() {
        Map<String, Object> properties = new HashMap<>(security.clientProperties());
        properties.put("bootstrap.servers", bootstrap());
        return Map.copyOf(properties);
    }

    /** The node with this {@code node.id}. */
    NodeLayout node(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findAny().orElseThrow();
    }

    /** The first node that is not the given one. */
    NodeLayout otherThan(NodeLayout node) {
        return nodes.stream().filter(other -> !other.equals(node)).findFirst().orElseThrow();
    }

    /** All nodes, as {@code MUSTER_ADMIN}. */
    String admin() {
        return String.join(",", nodes.stream().map(NodeLayout::rpc).toList());
    }

    /** All gateways, as a client's {@code bootstrap.servers}. */
    String bootstrap() {
        return String.join(",", nodes.stream().map(NodeLayout::gateway).toList());
    }
}
