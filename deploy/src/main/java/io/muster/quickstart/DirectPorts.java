package io.muster.quickstart;

import io.muster.quickstart.QuickstartLayout.NodeLayout;
import java.util.stream.IntStream;

/**
 * The further ports that direct records need. They fill the gaps between the gateways' ports.
 *
 * @param first the bootstrap port of the first gateway
 */
record DirectPorts(int first) {
    private static final String LISTENER = "DIRECT://" + QuickstartLayout.HOST + ":";
    private static final int GATEWAY_OFFSET = 3;
    private static final int METRICS_OFFSET = 4;
    private static final int SECOND_BROKER_OFFSET = 6;
    private static final int LISTENERS_OFFSET = 16;

    /** Where a node serves the coordinator broker's direct listener. */
    static int gateway(NodeLayout node) {
        return node.gatewayPort() + GATEWAY_OFFSET;
    }

    static int metrics(NodeLayout node) {
        return node.gatewayPort() + METRICS_OFFSET;
    }

    /** The second broker's ordinary listener. */
    int secondBroker() {
        return first + SECOND_BROKER_OFFSET;
    }

    String listener(int brokerId) {
        return LISTENER + listenerPort(brokerId);
    }

    /** The coordinator broker advertises the first node, which stands in for a load balancer. */
    String advertisedListener(int brokerId) {
        return brokerId == QuickstartKafka.BROKER_ID ? LISTENER + (first + GATEWAY_OFFSET) : listener(brokerId);
    }

    /** The second broker's direct listener, as a client's {@code bootstrap.servers}. */
    String bootstrap() {
        return QuickstartLayout.HOST + ":" + listenerPort(QuickstartKafka.SECOND_BROKER_ID);
    }

    IntStream all() {
        IntStream ofNodes = QuickstartLayout.gatewayPorts(first)
                .flatMap(port -> IntStream.of(
                        port + 1 + QuickstartKafka.SECOND_BROKER_ID, port + GATEWAY_OFFSET, port + METRICS_OFFSET));
        return IntStream.concat(
                IntStream.of(
                        secondBroker(),
                        listenerPort(QuickstartKafka.BROKER_ID),
                        listenerPort(QuickstartKafka.SECOND_BROKER_ID)),
                ofNodes);
    }

    private int listenerPort(int brokerId) {
        return first + LISTENERS_OFFSET + brokerId;
    }
}
