package io.muster.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.admin.health.Liveness;
import io.muster.rpc.proto.AdminWire.GroupLiveness;
import io.muster.testing.TestPorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    @Test
    void memberProbe_failsOnlyForTheSuspect_andRefusesABadUrl() throws Exception {
        GroupLiveness.Builder group = GroupLiveness.newBuilder();
        group.addMembersBuilder().setClientId("app").setClientHost("/10.0.0.1").setInstanceId("a b");
        group.addMembersBuilder()
                .setClientId("app")
                .setClientHost("/fd00:0:0:0:0:0:0:2")
                .setSuspicion(GroupLiveness.Suspicion.SUSPICION_IDLE)
                .setIdleMillis(100_000);
        Map<String, String> answers = Map.of(
                "clientId=app&after=90s", "200 ambiguous",
                "instanceId=a%20b&after=90s", "200 ok",
                "host=10.0.0.1&clientId=other", "200 unknown",
                "host=fd00::2", "200 waiting",
                "host=fd00::2&after=2m", "200 waiting",
                "host=fd00::2&clientId=app&after=90s", "503 restart",
                "host=&after=90s", "400 bad request: host needs one value",
                "host=fd00::2&after=90", "400 bad request: after",
                "client=app", "400 bad request: the parameters are",
                "after=90s", "400 bad request: name the group, and the member");
        int port = TestPorts.findOne();
        try (MonitoringServer server = MonitoringServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), new Readiness())) {
            assertThat(get(port, "/members/live?group=g&host=fd00::2&after=90s").statusCode())
                    .isEqualTo(200);
            server.answerProbes(new Liveness(group.build())::answer);

            for (Map.Entry<String, String> each : answers.entrySet()) {
                HttpResponse<String> response = get(port, "/members/live?group=g&" + each.getKey());
                assertThat(response.statusCode() + " " + response.body())
                        .as(each.getKey())
                        .startsWith(each.getValue());
                assertThat(response.headers().firstValue("Connection")).hasValue("close");
            }
        }
    }

    @Test
    @SuppressWarnings("try") // the server only has to run
    void livez_answers_whileManyProbesHaveYetToSendTheirRequests() throws Exception {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.findOne());
        List<Socket> probes = new ArrayList<>();
        try (MonitoringServer server = MonitoringServer.start(address, new Readiness())) {
            while (probes.size() < 300) {
                probes.add(new Socket(address.getAddress(), address.getPort()));
            }

            assertThat(get(address.getPort(), "/livez").statusCode()).isEqualTo(200);
        } finally {
            for (Socket probe : probes) {
                probe.close();
            }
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
