package io.muster.gateway.tls;

/** How the gateway authenticates one client's connection at a broker: by SASL, or by TLS with a certificate of that client's. */
public sealed interface UpstreamLogin permits ScramLogin, UpstreamTls {}
