package io.muster.session;

import io.muster.core.collection.SafeCopies;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What one gateway can serve, or what at least one of several can (ADR 27).
 *
 * @param gateways how many gateways this speaks for
 * @param leaders whether it reaches the leader of every shard
 * @param brokerIds the brokers that answer it
 * @param silentClients the addresses of client hosts that have stopped acknowledging its packets
 * @param connectedClients those among another gateway's silent clients that it still exchanges packets with
 * @param complete whether it leaves nothing to other gateways
 */
public record Reach(
        int gateways,
        boolean leaders,
        Set<Integer> brokerIds,
        Set<String> silentClients,
        Set<String> connectedClients,
        boolean complete) {
    public static final Reach NONE = new Reach(0, false, Set.of(), Set.of(), Set.of(), false);

    public Reach {
        brokerIds = SafeCopies.setOf(brokerIds);
        silentClients = SafeCopies.setOf(silentClients);
        connectedClients = SafeCopies.setOf(connectedClients);
    }

    /** What at least one of these can serve. */
    public static Reach ofAny(int gateways, List<Reach> all) {
        return new Reach(
                gateways,
                all.stream().anyMatch(Reach::leaders),
                union(all, Reach::brokerIds),
                union(all, Reach::silentClients),
                union(all, Reach::connectedClients),
                all.stream().anyMatch(Reach::complete));
    }

    private static <T> Set<T> union(List<Reach> all, Function<Reach, Set<T>> part) {
        return all.stream().map(part).flatMap(Set::stream).collect(Collectors.toSet());
    }
}
