package io.muster.cluster.simulation.clients;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.gateway.SimulatedGateway;
import io.muster.cluster.simulation.machine.Links;
import io.muster.cluster.simulation.machine.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Finds a coordinator as the Java client does. It keeps a connection to each broker and asks on any that looks open, so it may wait out
 * a second request timeout at a gateway that is gone.
 */
final class ClientLookup {
    private static final long RETRY_MILLIS = 100;

    private final SimulatedCluster cluster;
    private final VirtualTime time;
    private final String groupId;

    /** By broker id: the gateway that was last advertised, and at first the bootstrap servers. */
    private final Map<Integer, String> hosts = new TreeMap<>();

    private final Map<Integer, ClientSocket> sockets = new TreeMap<>();
    private int lastTried = -1;
    private boolean bootstrapped;

    ClientLookup(SimulatedCluster cluster, String groupId) {
        this.cluster = cluster;
        this.time = cluster.time();
        this.groupId = groupId;
        IntStream.range(0, cluster.deployment().brokers()).forEach(id -> hosts.put(id, Links.gateway(id)));
    }

    /** Asks until it gets a gateway and a broker id. */
    void find(BiConsumer<SimulatedGateway, Integer> onFound) {
        ClientSocket socket = anySocket();
        socket.send(new ClientSocket.Sent(
                new FindCoordinatorRequestData().setCoordinatorKeys(List.of(groupId)),
                cluster.deployment().clientTimeoutMillis(),
                response -> response.map(found -> ((FindCoordinatorResponseData) found)
                                .coordinators()
                                .get(0))
                        .filter(found -> found.errorCode() == Errors.NONE.code())
                        .ifPresentOrElse(
                                found -> {
                                    time.trace(
                                            "%s sends a client of %s to %s",
                                            socket.gateway().host(), groupId, found.host());
                                    learnBrokers(socket);
                                    onFound.accept(cluster.gatewayAt(found.host()), found.nodeId());
                                },
                                () -> time.after(RETRY_MILLIS, () -> find(onFound)))));
    }

    /** The connection to a bootstrap server is not used again. */
    private void learnBrokers(ClientSocket from) {
        if (!bootstrapped) {
            bootstrapped = true;
            from.close();
        }
        hosts.replaceAll((id, before) -> from.gateway().advertisedHost(id));
        hosts.keySet().forEach(this::socketTo);
    }

    private ClientSocket anySocket() {
        List<ClientSocket> open =
                sockets.values().stream().filter(ClientSocket::isEstablished).toList();
        if (!open.isEmpty()) {
            return open.get(time.pick(open.size()));
        }
        lastTried = lastTried < 0 ? time.pick(hosts.size()) : (lastTried + 1) % hosts.size();
        return socketTo(lastTried);
    }

    /** An open connection stays, wherever its broker is advertised now. */
    private ClientSocket socketTo(int brokerId) {
        SimulatedGateway advertised = cluster.gatewayAt(Objects.requireNonNull(hosts.get(brokerId)));
        return sockets.computeIfAbsent(
                brokerId, id -> new ClientSocket(cluster, advertised, id, 0, closing -> sockets.remove(id)));
    }
}
