package io.muster.gateway.direct;

import io.muster.gateway.config.UpstreamConfig;

/**
 * The security protocols that the direct listener must have, so that one set of client settings fits all of its addresses.
 *
 * @param ofCoordinators what the gateways speak to the brokers
 * @param ofOthers what clients speak to the gateways
 */
public record ListenerProtocols(String ofCoordinators, String ofOthers) {
    public static ListenerProtocols of(UpstreamConfig upstream, boolean gatewayTls) {
        return new ListenerProtocols(
                name(upstream.usesSasl(), upstream.usesTls()), name(upstream.usesSasl(), gatewayTls));
    }

    /** Whether brokers that use TLS would get a listener without it. */
    public boolean dropsTls() {
        return ofCoordinators.endsWith("SSL") && !ofOthers.endsWith("SSL");
    }

    private static String name(boolean sasl, boolean tls) {
        return (sasl ? "SASL_" : "") + (tls ? "SSL" : "PLAINTEXT");
    }
}
