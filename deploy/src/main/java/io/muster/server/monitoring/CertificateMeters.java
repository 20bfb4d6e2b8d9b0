package io.muster.server.monitoring;

import io.muster.gateway.metrics.Meters;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse.Certificate;
import io.muster.security.Validity;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Publishes when a process's certificates expire. */
public final class CertificateMeters {
    private CertificateMeters() {}

    /** @param certificates asked at each scrape, because a gateway reloads its certificate; always gives the same kinds */
    public static void register(Meters meters, Supplier<Map<Certificate.Kind, Validity>> certificates) {
        for (Certificate.Kind kind : certificates.get().keySet()) {
            Supplier<Validity> current =
                    () -> Objects.requireNonNull(certificates.get().get(kind));
            Meters ofKind = meters.with("kind", kind.name().replace("KIND_", "").toLowerCase(Locale.ROOT));
            ofKind.gauge(
                    "muster.certificate.expiry.timestamp.seconds",
                    "When the certificate in use expires, since 1970",
                    () -> current.get().expiry().getEpochSecond());
            ofKind.gauge(
                    "muster.certificate.lifetime.seconds",
                    "For how long the certificate in use was issued",
                    () -> current.get().lifetime().toSeconds());
        }
    }
}
