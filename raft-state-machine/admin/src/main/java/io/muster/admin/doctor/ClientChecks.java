package io.muster.admin.doctor;

import io.muster.admin.doctor.ClusterReport.Sample;
import io.muster.rpc.proto.AdminWire.GatewayListeners;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Whether the gateways suit the clients. These are only notes, because the cluster is well, and scripts wait for exit code 0. */
final class ClientChecks {
    private ClientChecks() {}

    static void addTo(CheckResults results, ClusterReport report) {
        Map<String, String> nodesByTrouble = new TreeMap<>();
        report.facts()
                .forEach((node, sample) -> nodesByTrouble.merge(
                        sample.facts().getKerberosTrouble(), node, (some, next) -> some + ", " + next));
        nodesByTrouble.remove("");
        nodesByTrouble.forEach((trouble, nodes) -> results.note("Kerberos logins fail at " + nodes, trouble));

        List<NodeFactsResponse> facts =
                report.facts().values().stream().map(Sample::facts).toList();
        boolean ofBrokers = facts.stream().anyMatch(NodeFactsResponse::getBrokersHaveRacks);
        boolean ofClients = facts.stream().anyMatch(node -> node.getGroups().getWithRacks() > 0);
        List<String> without = report.status().getGatewayListenersList().stream()
                .filter(gateway -> gateway.getRack().isEmpty())
                .map(GatewayListeners::getHost)
                .distinct()
                .toList();
        if ((ofBrokers || ofClients) && !without.isEmpty()) {
            results.note(
                    (ofBrokers ? "the brokers" : "clients")
                            + " name racks, but gateways do not, so records may cross zones: "
                            + String.join(", ", without),
                    "Set gateway.rack to the broker.rack of each gateway's zone"
                            + (ofBrokers ? "." : ", and set that on the brokers."));
        }
    }
}
