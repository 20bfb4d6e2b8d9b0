package io.muster.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps each gateway's latest report of what it can serve. Needs no leader. Thread-safe. */
final class ReachDirectory {
    @GuardedBy("this")
    private final Map<ConnectedGateway, ReachReport> reports = new HashMap<>();

    /** Returns the gateway's previous report. */
    synchronized Optional<ReachReport> put(ConnectedGateway gateway, ReachReport report) {
        return Optional.ofNullable(reports.put(gateway, report));
    }

    /** Returns whether the gateway had reported. */
    synchronized boolean remove(ConnectedGateway gateway) {
        return reports.remove(gateway) != null;
    }

    synchronized boolean missesBrokers(ConnectedGateway gateway) {
        ReachReport report = reports.get(gateway);
        return report != null && report.missesBrokers();
    }

    /** What the other gateways of this pool can serve. A gateway whose report is overdue does not count. */
    synchronized Reach ofOthers(ConnectedGateway gateway, String pool) {
        List<Reach> others = reports.entrySet().stream()
                .filter(other -> other.getKey() != gateway && !other.getKey().isIdle())
                .map(Map.Entry::getValue)
                .filter(report -> report.pool().equals(pool))
                .map(ReachReport::reach)
                .toList();
        return Reach.ofAny(others.size(), others);
    }
}
