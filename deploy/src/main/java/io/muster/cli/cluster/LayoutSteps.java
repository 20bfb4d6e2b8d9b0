package io.muster.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.gateway.direct.BrokerLayout;
import io.muster.gateway.direct.LayoutPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A {@link LayoutPlan} in the forms that Kafka reads. */
record LayoutSteps(Map<Integer, List<String>> brokerSettings, JsonNode reassignment) {
    static LayoutSteps of(LayoutPlan plan) {
        ObjectNode file = JsonNodeFactory.instance.objectNode().put("version", 1);
        ArrayNode partitions = file.putArray("partitions");
        plan.replicas()
                .forEach((partition, replicas) -> replicas.forEach(partitions
                        .addObject()
                        .put("topic", BrokerLayout.OFFSETS_TOPIC)
                        .put("partition", partition)
                        .putArray("replicas")::add));
        return new LayoutSteps(plan.settings(), file);
    }

    /** Continues the last line of the report; empty if there is nothing to do. */
    String text() {
        List<String> blocks = new ArrayList<>(List.of(""));
        if (!brokerSettings.isEmpty()) {
            blocks.add(
                    "Put these lines into the brokers' server.properties, and restart one broker at a time.\n"
                            + "With TLS or SASL, also repeat the listener.name.* settings of the clients' present listener for the new one.");
        }
        brokerSettings.forEach((id, lines) -> blocks.add("# broker " + id + "\n" + String.join("\n", lines)));
        if (!reassignment.path("partitions").isEmpty()) {
            blocks.add(
                    "Save the next line as FILE for kafka-reassign-partitions.sh --execute --reassignment-json-file FILE:\n"
                            + reassignment);
        }
        return String.join("\n\n", blocks);
    }
}
