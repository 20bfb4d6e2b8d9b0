package io.muster.gateway.direct;

import io.muster.gateway.metrics.Meters;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The gauges of the layout. One thread updates them. */
public final class LayoutMeters {
    private final Meters meters;
    private final Set<Integer> published = new HashSet<>();
    private volatile Map<Integer, List<Integer>> misplaced = Map.of();
    private volatile int faults;

    public LayoutMeters(Meters meters) {
        this.meters = meters;
        meters.gauge(
                "muster.gateway.direct.faults",
                "Faults of the direct listener or its ports, and parts of the layout that cannot be checked",
                () -> faults);
    }

    /** @param partitions as in {@link BrokerLayout#misplaced} */
    public void update(Set<Integer> brokerIds, Map<Integer, List<Integer>> partitions, int otherFaults) {
        misplaced = partitions;
        faults = otherFaults;
        brokerIds.stream()
                .filter(published::add)
                .forEach(id -> meters.with("broker", id.toString())
                        .gauge(
                                "muster.gateway.direct.misplaced.replicas",
                                "Replicas of the offsets topic on a broker that does not advertise Muster on the direct listener",
                                () -> misplaced.getOrDefault(id, List.of()).size()));
    }
}
