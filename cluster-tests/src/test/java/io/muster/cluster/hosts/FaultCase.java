package io.muster.cluster.hosts;

import java.util.List;
import java.util.Locale;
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

    @Override
    public String toString() {
        return (fault + (route == ClientRoute.MUSTER ? "" : "@" + route)).toLowerCase(Locale.ROOT);
    }
}
