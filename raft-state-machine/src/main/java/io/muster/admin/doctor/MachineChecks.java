package io.muster.admin.doctor;

import io.muster.admin.doctor.Examination.Sample;
import io.muster.core.collection.Copies;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import io.muster.rpc.proto.AdminWire.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What each node says of its machine and its files. Nodes of an older release say nothing, and are left out. */
final class MachineChecks {
    private static final long MEGABYTE = 1024 * 1024;
    private static final Duration RENEW_SOON = Duration.ofDays(30);
    private static final Duration RENEW_NOW = Duration.ofDays(2);
    private static final long TOLERATED_SKEW_MILLIS = 2_000;

    private MachineChecks() {}

    /** Each node judges its disk by its own watermarks. */
    static void disk(Examination examination, CheckResults results) {
        List<NodeState> nodes = examination.status().getNodesList().stream()
                .filter(NodeState::hasDisk)
                .toList();
        for (NodeState node : nodes) {
            String summary = node.getNodeId() + " has " + node.getDisk().getFreeBytes() / MEGABYTE + " MB free";
            switch (node.getDisk().getState()) {
                case STATE_OK -> {}
                case STATE_LOW, STATE_UNSPECIFIED, UNRECOGNIZED ->
                    results.warning(summary, "Make room, or enlarge the disk (docs/operations.md).");
                case STATE_REFUSING_NEW_GROUPS ->
                    results.problem(summary + ", and refuses new groups", "Make room now, before it stops.");
                case STATE_STOPPING ->
                    results.problem(
                            summary + ", and its coordinator is stopped", "Make room. It starts again by itself.");
            }
        }
        long least = nodes.stream()
                .mapToLong(node -> node.getDisk().getFreeBytes())
                .min()
                .orElse(0);
        results.otherwise("at least " + least / MEGABYTE + " MB are free on " + checkedNodes(examination));
    }

    static void certificates(Examination examination, CheckResults results) {
        examination
                .facts()
                .forEach((node, sample) -> sample.facts().getCertificatesList().forEach(certificate -> {
                    Duration left = Duration.ofMillis(certificate.getExpiresAtMillis() - sample.sentAtMillis());
                    String summary = "%s of %s %s at %s"
                            .formatted(
                                    nameOf(certificate.getKind()),
                                    node,
                                    left.isNegative() ? "expired" : "expires",
                                    time(certificate.getExpiresAtMillis()));
                    if (left.compareTo(RENEW_NOW) < 0) {
                        results.problem(summary, renewalOf(certificate.getKind()));
                    } else if (left.compareTo(RENEW_SOON) < 0) {
                        results.warning(summary, renewalOf(certificate.getKind()));
                    }
                }));
        Optional<Long> first = examination.facts().values().stream()
                .flatMap(sample -> sample.facts().getCertificatesList().stream())
                .map(NodeFactsResponse.Certificate::getExpiresAtMillis)
                .min(Comparator.naturalOrder());
        results.otherwise(first.map(millis -> "the first expires at " + time(millis))
                        .orElse("none in use") + " on " + checkedNodes(examination));
    }

    private static String nameOf(NodeFactsResponse.Certificate.Kind kind) {
        return switch (kind) {
            case KIND_NODE -> "the cluster certificate";
            case KIND_AUTHORITY -> "the cluster's CA";
            case KIND_GATEWAY -> "the gateway's certificate";
            case KIND_UNSPECIFIED, UNRECOGNIZED -> "a certificate";
        };
    }

    private static String renewalOf(NodeFactsResponse.Certificate.Kind kind) {
        return switch (kind) {
            case KIND_NODE ->
                "Issue a new one with muster certs --ca, put it into cluster.tlsDirectory, and restart the node.";
            case KIND_AUTHORITY -> "Move the cluster to a new CA (docs/security.md).";
            case KIND_GATEWAY -> "Replace the files under gateway.tls. No restart is needed.";
            case KIND_UNSPECIFIED, UNRECOGNIZED -> "Renew it.";
        };
    }

    /** A node read its clock at some moment of the round trip. Only the difference that no such moment explains is counted. */
    static void clocks(Examination examination, CheckResults results) {
        Set<Map.Entry<String, Sample>> samples = examination.facts().entrySet();
        Map.Entry<String, Sample> ahead =
                Collections.max(samples, Comparator.comparingLong(node -> leastOffset(node.getValue())));
        Map.Entry<String, Sample> behind =
                Collections.min(samples, Comparator.comparingLong(node -> mostOffset(node.getValue())));
        long skew = leastOffset(ahead.getValue()) - mostOffset(behind.getValue());
        if (skew > TOLERATED_SKEW_MILLIS) {
            results.warning(
                    "the clock of %s is %s s ahead of that of %s"
                            .formatted(ahead.getKey(), Math.round(skew / 1000.0), behind.getKey()),
                    "Run NTP. Sessions and elections do not depend on it, but histories and certificates do.");
        }
        results.otherwise("no difference above " + TOLERATED_SKEW_MILLIS / 1000 + " s on " + checkedNodes(examination));
    }

    private static long mostOffset(Sample sample) {
        return sample.facts().getClockMillis() - sample.sentAtMillis();
    }

    private static long leastOffset(Sample sample) {
        return mostOffset(sample) - sample.roundTripMillis();
    }

    /** A note, because a change of the configuration is rolled like an upgrade. A key that only some releases have is compared among these. */
    static void configuration(Examination examination, CheckResults results) {
        Map<String, Map<String, String>> byKey = new TreeMap<>();
        examination
                .facts()
                .forEach((node, sample) -> sample.facts()
                        .getSettingsMap()
                        .forEach((key, value) -> byKey.computeIfAbsent(key, unused -> new TreeMap<>())
                                .put(node, value)));
        byKey.forEach((key, values) -> {
            if (Copies.setOf(values.values()).size() > 1) {
                results.note(
                        key + " is " + CheckResults.byValue(values),
                        "Make it the same and restart the nodes that differ. Until then the cluster's behaviour depends on who leads.");
            }
        });
        results.otherwise("the shared settings are equal on " + checkedNodes(examination));
    }

    private static String checkedNodes(Examination examination) {
        return examination.facts().size() == examination.status().getNodesCount()
                ? "all nodes"
                : String.join(", ", examination.facts().keySet()) + "; the others were not checked";
    }

    private static Instant time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }
}
