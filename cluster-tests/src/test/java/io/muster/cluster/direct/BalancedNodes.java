package io.muster.cluster.direct;

import io.muster.cluster.kafka.ChildProcess;
import io.muster.cluster.kafka.DirectKafka;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.testing.Prerequisites;
import io.muster.testing.TestPorts;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Three nodes behind HAProxy, which runs the shipped recipe with this machine's ports. */
final class BalancedNodes implements AutoCloseable {
    private final Map<String, Integer> monitoringPorts = new HashMap<>();
    private final MusterCluster cluster;
    private final ChildProcess balancer;

    BalancedNodes(DirectKafka kafka, Path directory) throws IOException {
        StringBuilder recipe = new StringBuilder(Files.readString(Path.of("../deploy/examples/haproxy.cfg"))
                .replaceAll("(?m)^ +(user|group|bind|server) .*\\n", "")
                .replace("#bind :17092-17094", "bind " + kafka.directListener().replace("DIRECT://", "")));
        cluster = MusterCluster.startPrepared(kafka.brokers(), node -> {
            int basePort = TestPorts.findRange(kafka.coordinators());
            int monitoring = TestPorts.findOne();
            monitoringPorts.put(node.id(), monitoring);
            recipe.append("    server %s 127.0.0.1:%+d port %d%n"
                    .formatted(node.id(), basePort - kafka.musterPort(), monitoring));
            node.editConfig(text -> text.replace(
                    "\ngateway:\n",
                    "\nmonitoring: {port: %d}\ngateway:\n  directListener: %s\n  directBasePort: %d\n"
                            .formatted(monitoring, kafka.directListener(), basePort)));
        });
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), recipe);
        balancer = ChildProcess.startScript(
                "HAProxy", directory.resolve("haproxy.log"), List.of("haproxy", "-db", "-f", file.toString()));
    }

    static void requireHaproxy() {
        Prerequisites.require(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(each -> Files.isExecutable(Path.of(each, "haproxy"))),
                "haproxy is not installed");
    }

    MusterCluster cluster() {
        return cluster;
    }

    /** The sum of a broker's series, which every node must have. */
    double sum(String metric, int brokerId) throws IOException {
        double sum = 0;
        for (int port : monitoringPorts.values()) {
            try (InputStream page =
                    URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
                String series = metric + "{broker=\"" + brokerId + "\"} ";
                sum += new String(page.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith(series))
                        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                        .findFirst()
                        .orElseThrow();
            }
        }
        return sum;
    }

    @Override
    public void close() {
        balancer.close();
        cluster.close();
    }
}
