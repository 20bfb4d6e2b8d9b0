package io.muster.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.testing.TestPorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.atomic.AtomicBoolean;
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
            HttpResponse<String> page = get(port, "/readyz");

            assertThat(page.statusCode()).isEqualTo(503);
            assertThat(page.body().lines())
                    .containsExactly(
                            "[+]disk ok", "[-]quorum failed", "[-]shards failed: the thread of shard 2 is stuck");
        } finally {
            server.close();
        }
    }

    @Test
    void readyz_excusesMissingBrokers_onlyInAnOutageOfAllGateways() throws Exception {
        AtomicBoolean outage = new AtomicBoolean();
        AtomicBoolean caughtUp = new AtomicBoolean(true);
        Readiness readiness = new Readiness();
        readiness.require("upstream", () -> false);
        readiness.require("listening", () -> false);
        readiness.require("caught-up", caughtUp::get);
        readiness.detectOutageBy(outage::get);
        int port = TestPorts.findOne();
        MonitoringServer server =
                MonitoringServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), readiness);
        try {
            assertThat(get(port, "/readyz?exclude=outage").statusCode()).isEqualTo(503);

            outage.set(true);
            assertThat(get(port, "/readyz?exclude=outage").statusCode()).isEqualTo(200);
            assertThat(get(port, "/readyz").statusCode()).isEqualTo(503);

            caughtUp.set(false);
            assertThat(get(port, "/readyz?exclude=outage").statusCode()).isEqualTo(503);
            assertThat(get(port, "/readyz?exclude=outage&exclude=quorum").statusCode())
                    .isEqualTo(200);
        } finally {
            server.close();
        }
    }

    private static HttpResponse<String> get(int port, String path) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
