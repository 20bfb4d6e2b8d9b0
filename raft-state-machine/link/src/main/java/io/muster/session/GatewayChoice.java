package io.muster.session;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Chooses the gateway for a broker operation. */
record GatewayChoice(
        List<ConnectedGateway> gateways, Predicate<ConnectedGateway> missesBrokers, PendingOperations pending) {
    /** The node's own gateway takes so many operations before others help, because each costs them several messages. */
    private static final int LOCAL_LEAD = 250;

    /** Prefers gateways that are not idle, reach the brokers and keep up, then those with less to do. Empty if no other one is ready. */
    Optional<ConnectedGateway> choose(List<ConnectedGateway> excluded) {
        return gateways.stream()
                .filter(gateway -> gateway.isReady() && !excluded.contains(gateway))
                .min(Comparator.comparing(ConnectedGateway::isIdle)
                        .thenComparing(missesBrokers::test)
                        .thenComparing(pending::isSlow)
                        .thenComparingInt(gateway -> pending.countAt(gateway) - (gateway.isLocal() ? LOCAL_LEAD : 0))
                        .thenComparing(ConnectedGateway::gatewayId));
    }
}
