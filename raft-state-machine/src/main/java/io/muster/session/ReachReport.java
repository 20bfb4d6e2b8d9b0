package io.muster.session;

/**
 * What a gateway tells every node about itself, every {@link GatewayPresence#INTERVAL} (ADR 27).
 *
 * @param pool the same for all gateways that can take each other's clients
 * @param missesBrokers whether it leaves a broker to other gateways
 */
public record ReachReport(String pool, Reach reach, boolean missesBrokers) {}
