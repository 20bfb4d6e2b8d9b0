package io.muster.server.monitoring;

import io.muster.gateway.metrics.Meters;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse.Certificate;
import io.muster.security.Validity;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Publishes when a process's certificates expire. */
public final class CertificateMeters {
    private CertificateMeters() {}

    /** @param certificates asked at each scrape, because a gateway reloads its certificate. A kind that it lacks is NaN */
    public static void register(
            Meters meters, Set<Certificate.Kind> kinds, Supplier<Map<Certificate.Kind, Validity>> certificates) {
        for (Certificate.Kind kind : kinds) {
            Supplier<Optional<Validity>> current =
                    () -> Optional.ofNullable(certificates.get().get(kind));
            Meters ofKind = meters.with("kind", kind.name().replace("KIND_", "").toLowerCase(Locale.ROOT));
            ofKind.optional(
                    "muster.certificate.expiry.timestamp.seconds",
                    "When the certificate in use expires, since 1970",
                    () -> current.get().map(each -> each.expiry().getEpochSecond()));
            ofKind.optional(
                    "muster.certificate.lifetime.seconds",
                    "For how long the certificate in use was issued",
                    () -> current.get().map(each -> each.lifetime().toSeconds()));
        }
    }
}
