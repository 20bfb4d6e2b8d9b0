package io.muster.cli.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.testing.TestPorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

final class MonitoringServerTest {
    @Test
    void readyz_saysWhyACheckFails() throws Exception {
        Readiness readiness = new Readiness();
        readiness.require("disk", () -> true, () -> "not shown");
        readiness.require("quorum", () -> false);
        readiness.require("shards", () -> false, () -> "the thread of shard 2 is stuck");
        int port = TestPorts.findOne();
        MonitoringServer server =
                MonitoringServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), readiness);
        try {
            HttpResponse<String> page = HttpClient.newHttpClient()
                    .send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/readyz"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());

            assertThat(page.statusCode()).isEqualTo(503);
            assertThat(page.body().lines())
                    .containsExactly(
                            "[+]disk ok", "[-]quorum failed", "[-]shards failed: the thread of shard 2 is stuck");
        } finally {
            server.close();
        }
    }
}
