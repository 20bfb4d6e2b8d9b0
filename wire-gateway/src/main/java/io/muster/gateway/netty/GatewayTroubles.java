package io.muster.gateway.netty;

import io.muster.session.ConnectedGateways;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Collects a gateway's problems and reports all of them whenever one changes. Thread-safe. */
final class GatewayTroubles {
    private final Consumer<List<String>> report;
    private List<String> leftOut = List.of();
    private volatile boolean upstreamReachable;

    /** Upstream counts as away until it has answered. */
    GatewayTroubles(Consumer<List<String>> report) {
        this.report = report;
        report.accept(List.of(ConnectedGateways.UPSTREAM_AWAY));
    }

    /** @param reasons by broker id: why clients cannot reach it through this gateway */
    synchronized void brokersLeftOut(Map<Integer, String> reasons) {
        leftOut = reasons.entrySet().stream()
                .map(reason -> "broker " + reason.getKey() + " is left out: " + reason.getValue())
                .toList();
        reportAll();
    }

    /** Takes the result of each look at the brokers. */
    synchronized void upstreamAnswered(boolean answered) {
        if (answered != upstreamReachable) {
            upstreamReachable = answered;
            reportAll();
        }
    }

    boolean isUpstreamReachable() {
        return upstreamReachable;
    }

    private void reportAll() {
        List<String> lines = new ArrayList<>(leftOut);
        if (!upstreamReachable) {
            lines.add(ConnectedGateways.UPSTREAM_AWAY);
        }
        report.accept(lines);
    }
}
