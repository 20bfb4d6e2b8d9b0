package io.muster.admin.doctor;

import io.muster.session.GatewayWarning;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** What the gateways say about the brokers' layout for direct records. They mostly say the same, so each finding is given once. */
final class LayoutChecks {
    private LayoutChecks() {}

    static void addTo(CheckResults results, Collection<GatewayWarning.Reported> warnings) {
        Map<GatewayWarning, String> gateways = new TreeMap<>(Comparator.comparing(GatewayWarning::text));
        warnings.forEach(each -> gateways.merge(each.warning(), each.gatewayId(), (some, next) -> some + ", " + next));
        gateways.forEach((finding, ids) -> {
            String seen = " Seen by gateway " + ids + ".";
            if (finding.kind() == GatewayWarning.Kind.WRONG_LAYOUT) {
                results.problem(
                        finding.text(),
                        "Run muster check-broker with the node's file on its machine, which prints any settings and reassignment."
                                + " A gateway closes the port of a broker that it does not reach; then check the firewall."
                                + seen);
            } else if (finding.kind() == GatewayWarning.Kind.UNCHECKED_LAYOUT) {
                results.warning(
                        finding.text(),
                        "A misplaced replica may go unnoticed, and an unknown coordinator broker has no port." + seen);
            }
        });
    }
}
