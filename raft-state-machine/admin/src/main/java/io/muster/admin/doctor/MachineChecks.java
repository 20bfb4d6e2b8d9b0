package io.muster.admin.doctor;

import static io.muster.support.ByteSizes.MEGABYTE;

import io.muster.admin.doctor.ClusterReport.Sample;
import io.muster.core.collection.SafeCopies;
import io.muster.rpc.proto.AdminWire.NodeState;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Checks each node's machine and files. */
final class MachineChecks {

    private static final long TOLERATED_SKEW_MILLIS = 2_000;

    private MachineChecks() {}

    /** Each node compares its free space with its own watermarks. */
    static void disk(ClusterReport report, CheckResults results) {
        List<NodeState> nodes = report.status().getNodesList().stream()
                .filter(NodeState::hasDisk)
                .toList();
        for (NodeState node : nodes) {
            if (node.getDisk().getHung()) {
                results.toleratedProblem(
                        "the disk of " + node.getNodeId() + " hangs, so the node cannot write its log",
                        "Check its volume. The node recovers when the disk does. Stop no other node until then.");
            }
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
        long minFreeBytes = nodes.stream()
                .mapToLong(node -> node.getDisk().getFreeBytes())
                .min()
                .orElse(0);
        results.okIfEmpty("at least " + minFreeBytes / MEGABYTE + " MB are free on " + report.checkedNodes());
    }

    /** A node read its clock at some moment of the round trip. Only the difference that no such moment explains is counted. */
    static void clocks(ClusterReport report, CheckResults results) {
        Set<Map.Entry<String, Sample>> samples = report.facts().entrySet();
        Map.Entry<String, Sample> ahead =
                Collections.max(samples, Comparator.comparingLong(node -> minOffset(node.getValue())));
        Map.Entry<String, Sample> behind =
                Collections.min(samples, Comparator.comparingLong(node -> maxOffset(node.getValue())));
        long skew = minOffset(ahead.getValue()) - maxOffset(behind.getValue());
        if (skew > TOLERATED_SKEW_MILLIS) {
            results.warning(
                    "the clock of %s is %s s ahead of that of %s"
                            .formatted(ahead.getKey(), Math.round(skew / 1000.0), behind.getKey()),
                    "Run NTP. Sessions and elections do not depend on it, but histories and certificates do.");
        }
        results.okIfEmpty("no difference above " + TOLERATED_SKEW_MILLIS / 1000 + " s on " + report.checkedNodes());
    }

    private static long maxOffset(Sample sample) {
        return sample.facts().getClockMillis() - sample.sentAtMillis();
    }

    private static long minOffset(Sample sample) {
        return maxOffset(sample) - sample.roundTripMillis();
    }

    /** A note, because a change of the configuration is rolled like an upgrade. A key that only some releases have is compared among these. */
    static void configuration(ClusterReport report, CheckResults results) {
        Map<String, Map<String, String>> byKey = new TreeMap<>();
        report.facts().forEach((node, sample) -> {
            Map<String, String> settings = sample.facts().getSettingsMap();
            settings.forEach((key, value) ->
                    byKey.computeIfAbsent(key, _ -> new TreeMap<>()).put(node, value));
        });
        byKey.forEach((key, values) -> {
            if (SafeCopies.setOf(values.values()).size() > 1) {
                results.note(
                        key + " is " + CheckResults.byValue(values),
                        "Make it the same and restart the nodes that differ. Until then the cluster's behaviour depends on who leads.");
            }
        });
        results.okIfEmpty("the shared settings are equal on " + report.checkedNodes());
    }
}
