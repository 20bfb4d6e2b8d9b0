package io.muster.cluster.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.nodes.MusterNode;
import io.muster.rpc.proto.AdminWire;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** What an operator's monitoring sees of a single node. */
public final class MonitoredNode {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = TestPorts.findOne();

    public int port() {
        return port;
    }

    /** The section of the node's configuration. */
    public String config() {
        return "monitoring: {port: %d, logFormat: json}%n".formatted(port);
    }

    /** Waits until the probe and the cluster's status both say so. */
    public void awaitUpstream(MusterNode node, boolean reachable) {
        await().atMost(LIMIT).untilAsserted(() -> {
            HttpResponse<String> ready = get("/readyz");
            assertThat(ready.body()).contains(reachable ? "[+]upstream" : "[-]upstream");
            assertThat(ready.statusCode()).isEqualTo(reachable ? 200 : 503);
            assertThat(node.admin()
                            .nodeStatus(AdminWire.NodeStatusRequest.getDefaultInstance())
                            .getGatewayWarningsList())
                    .filteredOn(warning -> warning.getKind().equals("UPSTREAM_UNREACHABLE"))
                    .hasSize(reachable ? 0 : 1);
        });
    }

    /** Waits until each series is above 0; one per line. */
    public void awaitPositive(String series) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(get("/metrics")
                                .body()
                                .lines()
                                .filter(line -> line.startsWith("muster_"))
                                .map(line -> line.split(" "))
                                .filter(sample -> Double.parseDouble(sample[1]) > 0)
                                .map(sample -> sample[0]))
                        .containsAll(series.lines().toList()));
    }

    /** The value of a series without labels. */
    public double value(String series) throws IOException, InterruptedException {
        return get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow();
    }

    public HttpResponse<String> get(String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port + path);
        return http.send(HttpRequest.newBuilder(uri).timeout(LIMIT).build(), HttpResponse.BodyHandlers.ofString());
    }
}
