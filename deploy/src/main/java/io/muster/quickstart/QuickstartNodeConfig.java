package io.muster.quickstart;

import java.util.stream.Collectors;

/** Writes the configuration file of one node: what a person would write, but for the ports. */
final class QuickstartNodeConfig {
    private static final String DEMO_TIMING = """
            coordinator:
              streams: # shorter than Kafka's defaults, so that the demo has its tasks within seconds
                heartbeatInterval: 500ms
                minHeartbeatInterval: 500ms
                initialRebalanceDelay: 1s
            """;

    private QuickstartNodeConfig() {}

    static String of(
            QuickstartLayout layout, QuickstartLayout.NodeLayout node, String upstream, QuickstartOptions options) {
        String members = layout.nodes().stream()
                .map(each -> "  - {id: %s, raft: '%s', rpc: '%s'}%n".formatted(each.name(), each.raft(), each.rpc()))
                .collect(Collectors.joining());
        return """
                cluster:
                  name: quickstart
                  %s
                node:
                  id: %s
                  dataDirectory: %s
                nodes:
                %sgateway:
                  listenHost: 127.0.0.1
                  bootstrapPort: %d
                  basePort: %d
                  advertisedHost: 127.0.0.1
                  %s
                raft:
                  warmUp: false # three warm-ups on one machine would slow the start
                upstream:
                  bootstrapServers: ['%s']
                console:
                  port: %d
                %s""".formatted(
                        layout.security().clusterKey(node.name()),
                        node.name(),
                        node.directory(),
                        members,
                        node.gatewayPort(),
                        node.brokerPort() - QuickstartKafka.BROKER_ID,
                        options.directRecords()
                                ? directRecords(node, options)
                                : layout.security().gatewayKey(node.name()),
                        upstream,
                        node.consolePort(),
                        options.demo() ? DEMO_TIMING : "");
    }

    /** The gateway's last keys, and the section with which the demo can read its counters. */
    private static String directRecords(QuickstartLayout.NodeLayout node, QuickstartOptions options) {
        return """
                directListener: %s
                  directBasePort: %d
                monitoring:
                  port: %d""".formatted(
                        new DirectPorts(options.port()).advertisedListener(QuickstartKafka.BROKER_ID),
                        DirectPorts.gateway(node),
                        DirectPorts.metrics(node));
    }
}
