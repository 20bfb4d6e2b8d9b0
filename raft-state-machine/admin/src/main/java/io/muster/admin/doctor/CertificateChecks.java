package io.muster.admin.doctor;

import io.muster.rpc.proto.AdminWire.NodeFactsResponse.Certificate;
import io.muster.security.Validity;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;

/** Whether a node's certificates are near the end of their lifetimes. */
final class CertificateChecks {
    private static final String ONLY_A_NOTE = " This is only a note for ten minutes after a node's start.";

    private CertificateChecks() {}

    static void certificates(ClusterReport report, CheckResults results) {
        report.facts().forEach((node, sample) -> {
            for (Certificate certificate : sample.facts().getCertificatesList()) {
                check(certificate, node, Instant.ofEpochMilli(sample.sentAtMillis()), report, results);
            }
        });
        Optional<Long> first = report.facts().values().stream()
                .flatMap(sample -> sample.facts().getCertificatesList().stream())
                .map(Certificate::getExpiresAtMillis)
                .min(Comparator.naturalOrder());
        results.okIfEmpty(first.map(millis -> "the first expires at " + time(millis))
                        .orElse("none in use") + " on " + report.checkedNodes());
    }

    private static void check(
            Certificate certificate, String node, Instant now, ClusterReport report, CheckResults results) {
        Validity validity = new Validity(
                Instant.ofEpochMilli(certificate.getValidFromMillis()),
                Instant.ofEpochMilli(certificate.getExpiresAtMillis()));
        boolean expired = now.isAfter(validity.expiry());
        if (!expired && !now.isAfter(validity.renewalDue())) {
            return;
        }
        String summary = "%s of %s %s at %s"
                .formatted(
                        nameOf(certificate.getKind()),
                        node,
                        expired ? "expired" : "expires",
                        time(certificate.getExpiresAtMillis()));
        String advice = renewalOf(certificate.getKind());
        boolean stopsAll = certificate.getKind() != Certificate.Kind.KIND_CLIENT; // that client may be long gone
        if (expired && stopsAll) {
            results.problem(summary, advice);
        } else if (report.hasRecentStart()) {
            results.note(summary, advice + ONLY_A_NOTE);
        } else if (now.isAfter(validity.renewalUrgent()) && stopsAll) {
            results.toleratedProblem(summary, advice);
        } else {
            results.warning(summary, advice);
        }
    }

    private static String nameOf(Certificate.Kind kind) {
        return switch (kind) {
            case KIND_NODE -> "the cluster certificate";
            case KIND_AUTHORITY -> "the cluster's CA";
            case KIND_GATEWAY -> "the gateway's certificate";
            case KIND_CLIENT -> "a client's key store";
            case KIND_UNSPECIFIED, UNRECOGNIZED -> "a certificate";
        };
    }

    private static String renewalOf(Certificate.Kind kind) {
        return switch (kind) {
            case KIND_NODE ->
                "Issue a new one with muster certs --ca, put it into cluster.tlsDirectory, and restart the node.";
            case KIND_AUTHORITY -> "Move the cluster to a new CA (docs/security.md).";
            case KIND_GATEWAY -> "Replace the files under gateway.tls. No restart is needed.";
            case KIND_CLIENT ->
                "The node's log names the client. Replace its key store, or remove its file from gateway.tls.credentialsDirectory.";
            case KIND_UNSPECIFIED, UNRECOGNIZED -> "Renew it.";
        };
    }

    private static Instant time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }
}
