package io.muster.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.muster.cli.CommandRun;
import io.muster.cli.Main;
import io.muster.gateway.channel.CloseReason;
import io.muster.gateway.connection.GatewayMeters;
import io.muster.gateway.direct.LayoutMeters;
import io.muster.gateway.metrics.Meters;
import io.muster.node.data.StartException;
import io.muster.packaging.Matches;
import io.muster.packaging.Scrape;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse.Certificate.Kind;
import io.muster.security.Validity;
import io.muster.server.config.ConfigFile;
import io.muster.server.config.yaml.InvalidConfigException;
import io.muster.server.monitoring.CertificateMeters;
import io.muster.server.monitoring.GroupMetricsPage;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Probes and metrics of two coordinator-only nodes and a gateway-only one that has no broker. */
@Tag("full")
class MonitoringTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Path DOCS = Path.of("../docs/monitoring.md");

    private final List<String> fatal = new CopyOnWriteArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService starting = Executors.newCachedThreadPool();
    private final List<MusterServer> servers = new ArrayList<>();
    private final Map<String, Integer> ports = new HashMap<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void findPorts() {
        for (String name : List.of("a", "b", "gateway", "a-raft", "a-rpc", "b-raft", "b-rpc")) {
            ports.put(name, TestPorts.findOne());
        }
    }

    @AfterEach
    void stop() {
        starting.shutdownNow();
        servers.forEach(MusterServer::stop);
        assertThat(fatal).as("reasons why a node could not go on").isEmpty();
    }

    @Test
    void probes_followStartAndQuorum_andMetricsAreAsDocumented() throws Exception {
        // Given
        Future<?> gateway = start("gateway", "gateway");
        Future<?> first = start("a", "coordinator");
        awaitPage("a", "/livez", 200, "ok");
        awaitPage("a", "/readyz", 503, "[-]running failed", "[-]caught-up failed");

        // When
        for (Future<?> started : List.of(start("b", "coordinator"), first, gateway)) {
            started.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        }

        // Then
        awaitPage("a", "/readyz", 200, "[+]quorum ok", "[+]shards ok", "[+]caught-up ok");
        awaitPage("b", "/readyz", 200, "[+]quorum ok", "[+]caught-up ok");
        awaitPage("gateway", "/readyz", 503, "[-]listening failed", "[+]quorum ok", "[-]upstream failed");
        assertThat(Main.execute("cluster", "status", "--admin", "127.0.0.1:" + ports.get("a-rpc")))
                .isEqualTo(3);
        String raftPort = "127.0.0.1:" + ports.get("a-raft");
        CommandRun.of("doctor --admin %s", raftPort).assertFailed(1, "is not an rpc port, and may be a raft port");
        CommandRun.of("nodes list --admin %s", raftPort + ",127.0.0.1:" + ports.get("a-rpc"))
                .assertSucceeded();
        Scrape scrape = new Scrape(get("a", "/metrics").body()
                + get("gateway", "/metrics").body()
                + GroupMetricsPage.pageOfEveryKind()
                + seriesOfBrokersAndTls());
        scrape.assertMatchesReference();
        scrape.assertServesDashboardAndAlerts();

        // When
        servers.remove(2).stop();

        // Then
        awaitPage("a", "/readyz", 503, "[-]quorum failed");
        awaitPage("gateway", "/readyz", 503, "[-]quorum failed");
        awaitPage("a", "/readyz?exclude=quorum", 200, "[+]running ok");
        awaitPage("a", "/metrics", 200, "muster_raft_has_leader{shard=\"0\"} 0", "jvm_memory_used_bytes");
        awaitPage("a", "/other", 404, "/metrics");
    }

    @Test
    void takenPort_stopsTheStart_andNamesTheKey() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            ports.put("a", taken.getLocalPort());

            assertThatThrownBy(() -> start("a", "coordinator").get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .hasCauseInstanceOf(StartException.class)
                    .hasMessageContaining("monitoring.port");
        }
    }

    @Test
    void closeReasons_areAsDocumented() throws IOException {
        assertThat(Matches.of("(?m)^\\| `(\\w+)` \\|[^|\\n]*\\|$", Files.readString(DOCS)))
                .map(String::toUpperCase)
                .map(CloseReason::valueOf)
                .containsExactlyInAnyOrder(CloseReason.values());
    }

    /** Those that appear once a broker is known, or with TLS. */
    private static String seriesOfBrokersAndTls() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new GatewayMeters(new Meters(registry), LIMIT).onBroker(1);
        new LayoutMeters(new Meters(registry)).update(Set.of(1), Map.of(), 0);
        Validity validity = new Validity(Instant.EPOCH, Instant.EPOCH);
        CertificateMeters.register(
                new Meters(registry),
                Set.of(Kind.KIND_NODE, Kind.KIND_AUTHORITY, Kind.KIND_GATEWAY, Kind.KIND_CLIENT),
                () -> Map.of(
                        Kind.KIND_CLIENT,
                        validity,
                        Kind.KIND_NODE,
                        validity,
                        Kind.KIND_AUTHORITY,
                        validity,
                        Kind.KIND_GATEWAY,
                        validity));
        return String.join(
                "", Matches.of("(?m)^(.*muster_(gateway_record|gateway_direct|certificate)_.*\\n)", registry.scrape()));
    }

    private Future<?> start(String id, String role) throws IOException, InvalidConfigException {
        Path data = Files.createDirectory(directory.resolve(id));
        Path file = Files.writeString(
                directory.resolve(id + ".yaml"), """
                cluster: {name: test}
                node: {id: %s, roles: [%s], dataDirectory: '%s'}
                nodes: [%s, %s]
                upstream: {bootstrapServers: ['127.0.0.1:1']}
                monitoring: {port: %d}
                """.formatted(id, role, data, node("a"), node("b"), ports.get(id)));
        MusterServer server = new MusterServer(
                ConfigFile.read(file), Set.of(), InstantSource.system(), (reason, cause) -> fatal.add(reason));
        servers.add(server);
        return starting.submit(() -> {
            server.start();
            return server;
        });
    }

    private String node(String id) {
        return "{id: %s, raft: '127.0.0.1:%d', rpc: '127.0.0.1:%d'}"
                .formatted(id, ports.get(id + "-raft"), ports.get(id + "-rpc"));
    }

    private void awaitPage(String id, String path, int status, String... texts) {
        await(id + path)
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    HttpResponse<String> page = get(id, path);
                    assertThat(page.body()).contains(texts);
                    assertThat(page.statusCode()).isEqualTo(status);
                });
    }

    private HttpResponse<String> get(String id, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + ports.get(id) + path);
        return http.send(HttpRequest.newBuilder(uri).timeout(LIMIT).build(), HttpResponse.BodyHandlers.ofString());
    }
}
