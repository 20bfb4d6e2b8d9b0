package io.muster.admin.doctor;

import io.muster.session.ConnectedGateways;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** What the gateways say about the brokers' layout for direct records. They mostly say the same, so each finding is given once. */
final class LayoutChecks {
    private LayoutChecks() {}

    static boolean covers(String warning) {
        return warning.contains(ConnectedGateways.WRONG_LAYOUT) || warning.contains(ConnectedGateways.UNCHECKED_LAYOUT);
    }

    /** @param warnings each begins with its gateway's id */
    static void addTo(CheckResults results, Collection<String> warnings) {
        Map<String, String> gateways = new TreeMap<>();
        warnings.stream()
                .filter(LayoutChecks::covers)
                .map(warning -> warning.split(": ", 2))
                .forEach(parts -> gateways.merge(parts[1], parts[0], (some, next) -> some + ", " + next));
        gateways.forEach((finding, ids) -> {
            String seen = " Seen by gateway " + ids + ".";
            if (finding.startsWith(ConnectedGateways.WRONG_LAYOUT)) {
                results.problem(
                        finding,
                        "Run muster check-broker with the node's file on its machine, which prints any settings and reassignment."
                                + " A gateway closes the port of a broker that it does not reach; then check the firewall."
                                + seen);
            } else {
                results.warning(
                        finding,
                        "A misplaced replica may go unnoticed, and an unknown coordinator broker has no port." + seen);
            }
        });
    }
}
