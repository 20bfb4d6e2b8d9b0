package io.muster.cluster.releases;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A node of the cluster that writes and opens the fixtures. Its addresses are in its Raft log, so they are the same in every run. They lie
 * below those of {@code TestPorts} and of outgoing connections.
 */
record FixtureNode(int number) {
    static final List<FixtureNode> ALL = List.of(new FixtureNode(1), new FixtureNode(2), new FixtureNode(3));
    static final String CLUSTER = "fixture";
    static final int SHARDS = 2;

    private static final int RESERVATION_PORT = 17_410;

    /** Waits until the nodes' ports are free. Other builds on this machine wait in turn until the result is closed. */
    static ServerSocket reservePorts() {
        return await("free ports from " + RESERVATION_PORT + " to " + ALL.get(2).rpcPort())
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(5))
                .ignoreException(BindException.class)
                .until(FixtureNode::tryToReserve, ServerSocket::isBound);
    }

    private static ServerSocket tryToReserve() throws IOException {
        ServerSocket reservation = listen(RESERVATION_PORT);
        try {
            for (FixtureNode node : ALL) {
                listen(node.raftPort()).close();
                listen(node.rpcPort()).close();
            }
            return reservation;
        } catch (IOException taken) {
            reservation.close();
            throw taken;
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    String id() {
        return "node" + number;
    }

    int raftPort() {
        return 17_410 + number;
    }

    int rpcPort() {
        return 17_420 + number;
    }

    String raft() {
        return "127.0.0.1:" + raftPort();
    }

    String rpc() {
        return "127.0.0.1:" + rpcPort();
    }

    /**
     * Writes a configuration that every release takes. No session ends within a test.
     *
     * @param cluster the directory that holds the data directories
     * @param roles the value of {@code node.roles}
     * @param more further keys of {@code coordinator}, and further sections
     */
    Path writeConfig(Path file, Path cluster, List<FixtureNode> nodes, String roles, String more) throws IOException {
        String entries = nodes.stream()
                .map(node -> "{id: %s, raft: '%s', rpc: '%s'}".formatted(node.id(), node.raft(), node.rpc()))
                .collect(Collectors.joining(", "));
        return Files.writeString(file, """
                cluster: {name: %s, shards: %d}
                node: {id: %s, roles: %s, dataDirectory: '%s'}
                nodes: [%s]
                raft: {electionTimeoutMin: 1s, electionTimeoutMax: 2s}
                coordinator:
                  consumer: {sessionTimeout: 1h, maxSessionTimeout: 1h}
                  streams: {sessionTimeout: 1h, maxSessionTimeout: 1h, initialRebalanceDelay: 0ms}
                %s""".formatted(
                        CLUSTER, SHARDS, id(), roles, Files.createDirectories(cluster.resolve(id())), entries, more));
    }
}
