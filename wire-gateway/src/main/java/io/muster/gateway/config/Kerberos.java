package io.muster.gateway.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.utils.Utils;

/** A Kerberos client asks for a ticket for the host that it connects to, and a broker's listener accepts those for one host (ADR 10). */
public final class Kerberos {
    /** The client property that names the host in the brokers' principal, if that is not each broker's own. */
    public static final String HOST = "muster.kerberos.host";

    public static final String REMEDY =
            "Give all gateways one name, and the brokers a listener whose principal has that name (docs/kerberos.md).";

    private Kerberos() {}

    /** The host for which Muster asks for its own tickets; empty unless it logs in by Kerberos, with {@link #HOST}. */
    public static Optional<String> hostOf(UpstreamConfig upstream) {
        return Optional.ofNullable(upstream.clientProperties().get(HOST))
                .map(String::strip)
                .filter(_ -> isUsed(upstream));
    }

    /** Says why clients cannot log in through a gateway of this name, if Muster's own login shows that. */
    public static Optional<String> obstacle(UpstreamConfig upstream, String gatewayHost) {
        return hostOf(upstream)
                .map(List::of)
                .orElseGet(() ->
                        upstream.bootstrapServers().stream().map(Utils::getHost).toList())
                .stream()
                .filter(host -> isUsed(upstream) && !canonical(host).equalsIgnoreCase(canonical(gatewayHost)))
                .findFirst()
                .map(host -> "Kerberos clients cannot log in through the gateway: they ask for a ticket for "
                        + gatewayHost + ", but the broker accepts only those for " + host + ". " + REMEDY);
    }

    /** One of Kafka's own login modules shows that the mechanism was only forgotten. */
    private static boolean isUsed(UpstreamConfig upstream) {
        Map<String, String> properties = upstream.clientProperties();
        return upstream.usesSasl()
                && !properties.getOrDefault(JaasSyntax.KEY, "").strip().startsWith("org.apache.kafka.")
                && properties
                        .getOrDefault(SaslConfigs.SASL_MECHANISM, SaslConfigs.GSSAPI_MECHANISM)
                        .strip()
                        .equals(SaslConfigs.GSSAPI_MECHANISM);
    }

    /** Java looks up the name of an address. */
    private static String canonical(String host) {
        return host.equals("127.0.0.1") ? "localhost" : host;
    }
}
