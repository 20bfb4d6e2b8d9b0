package io.muster.cluster.hosts;

import io.muster.cluster.hosts.ClientEvent.Kind;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** A row of the table, written as {@code one_link}, {@code vanish@balancer} or {@code vanish_broker@kafka}. */
record FaultCase(HostFault fault, ClientRoute route) {
    static FaultCase parse(String text) {
        String[] words = text.toUpperCase(Locale.ROOT).split("@");
        return new FaultCase(
                HostFault.valueOf(words[0]), words.length > 1 ? ClientRoute.valueOf(words[1]) : ClientRoute.MUSTER);
    }

    static List<FaultCase> all() {
        return Stream.of(ClientRoute.values())
                .flatMap(route -> Stream.of(HostFault.values())
                        .filter(fault -> (fault == HostFault.VANISH_BROKER) == (route == ClientRoute.KAFKA))
                        .map(fault -> new FaultCase(fault, route)))
                .toList();
    }

    /** Whether the clients of one gateway stall until the fault ends. Only a load balancer could move them. */
    boolean onlyWarns() {
        return fault.cutsOffClients() && route != ClientRoute.BALANCER;
    }

    /** The kinds of events that must go on while the fault lasts, and the mishaps that must not happen. */
    Set<Kind> promised() {
        if (onlyWarns()) {
            return EnumSet.noneOf(Kind.class);
        }
        Set<Kind> kinds = switch (fault.promise) {
            case BRIEF_STALL, LIKE_KAFKA -> EnumSet.allOf(Kind.class);
            case RECORDS_FLOW -> EnumSet.of(Kind.SENT, Kind.SEND_FAILED);
            case SAFETY -> EnumSet.noneOf(Kind.class);
        };
        // The four clients of a Streams application time out one after the other, as on Kafka. Its commits are among
        // those seen.
        if (fault.promise == HostFault.Promise.LIKE_KAFKA && route != ClientRoute.BALANCER) {
            kinds.removeAll(Set.of(Kind.COUNTED, Kind.COMMITTED));
        }
        return kinds;
    }

    @Override
    public String toString() {
        return (fault + (route == ClientRoute.MUSTER ? "" : "@" + route)).toLowerCase(Locale.ROOT);
    }
}
