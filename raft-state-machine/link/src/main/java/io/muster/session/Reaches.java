package io.muster.session;

import io.muster.rpc.proto.Wire;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds the messages that say what one gateway can serve, or what at least one of several can (ADR 27). */
public final class Reaches {
    public static final Wire.Reach NONE = Wire.Reach.getDefaultInstance();

    private Reaches() {}

    /**
     * Sorts the sets, so that equal values have equal bytes.
     *
     * @param gateways how many gateways this speaks for
     * @param leaders whether it reaches the leader of every shard
     * @param brokerIds the brokers that answer it
     * @param silentClients the addresses of client hosts that have stopped acknowledging its packets
     * @param connectedClients those among another gateway's silent clients that it still exchanges packets with
     * @param complete whether it leaves nothing to other gateways
     */
    public static Wire.Reach of(
            int gateways,
            boolean leaders,
            Set<Integer> brokerIds,
            Set<String> silentClients,
            Set<String> connectedClients,
            boolean complete) {
        return Wire.Reach.newBuilder()
                .setGateways(gateways)
                .setLeaders(leaders)
                .addAllBrokerIds(new TreeSet<>(brokerIds))
                .addAllSilentClients(new TreeSet<>(silentClients))
                .addAllConnectedClients(new TreeSet<>(connectedClients))
                .setComplete(complete)
                .build();
    }

    /** What at least one of these can serve. */
    public static Wire.Reach ofAny(int gateways, List<Wire.Reach> all) {
        return of(
                gateways,
                all.stream().anyMatch(Wire.Reach::getLeaders),
                union(all, Wire.Reach::getBrokerIdsList),
                union(all, Wire.Reach::getSilentClientsList),
                union(all, Wire.Reach::getConnectedClientsList),
                all.stream().anyMatch(Wire.Reach::getComplete));
    }

    private static <T> Set<T> union(List<Wire.Reach> all, Function<Wire.Reach, List<T>> part) {
        return all.stream().map(part).flatMap(List::stream).collect(Collectors.toSet());
    }
}
