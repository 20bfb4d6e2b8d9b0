package io.muster.security;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * A certificate's lifetime, and when its renewal is overdue. A CA that renews by itself issues certificates for hours or days, and replaces
 * them with a third or a fifth of that time left. The alerts in {@code alerts.yaml} repeat this rule.
 */
public record Validity(Instant start, Instant expiry) {
    private static final Duration MAX_NOTICE = Duration.ofDays(30);
    private static final Duration MAX_URGENT_NOTICE = Duration.ofDays(2);

    public static Validity of(X509Certificate certificate) {
        return new Validity(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }

    public Duration lifetime() {
        return Duration.between(start, expiry);
    }

    /** The start of the last tenth of the lifetime, or of the last 30 days if that is later. */
    public Instant renewalDue() {
        return expiry.minus(Collections.min(List.of(lifetime().dividedBy(10), MAX_NOTICE)));
    }

    /** The start of the last fiftieth of the lifetime, or of the last 2 days if that is later. */
    public Instant renewalUrgent() {
        return expiry.minus(Collections.min(List.of(lifetime().dividedBy(50), MAX_URGENT_NOTICE)));
    }
}
