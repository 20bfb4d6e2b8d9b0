package io.muster.server.monitoring;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.muster.admin.health.Liveness;
import io.muster.gateway.metrics.Meters;
import io.muster.node.data.StartException;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.runtime.query.TenantUsage;
import io.muster.support.DaemonThreads;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves {@code /metrics}, {@code /livez}, {@code /readyz} and {@code /members/live} on threads of its own. */
public final class MonitoringServer implements AutoCloseable {
    private static final String TEXT = "text/plain; version=0.0.4";
    private static final String MEMBERS_LIVE = "/members/live";

    /** A burst of probes waits in the kernel. With the default of 50, connections for /livez would be dropped along with them. */
    private static final int BACKLOG = 4_096;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final ExecutorService threads = DaemonThreads.cachedPool("monitoring");
    private final HttpServer http;
    private final Readiness readiness;
    private volatile MemberProbeRoute probes =
            new MemberProbeRoute(probe -> Liveness.Answer.runOn("unknown: this process runs no coordinator"));

    private MonitoringServer(HttpServer http, Readiness readiness) {
        this.http = http;
        this.readiness = readiness;
        List.of(
                        collections,
                        new JvmMemoryMetrics(),
                        new JvmThreadMetrics(),
                        new ProcessorMetrics(),
                        new UptimeMetrics(),
                        new FileDescriptorMetrics())
                .forEach(binder -> binder.bindTo(registry));
    }

    /**
     * Starts to serve, at first with the metrics of the JVM only.
     *
     * @throws StartException if the address cannot be bound
     */
    public static MonitoringServer start(InetSocketAddress address, Readiness readiness) throws StartException {
        HttpLimits.apply();
        try {
            MonitoringServer server = new MonitoringServer(HttpServer.create(address, BACKLOG), readiness);
            server.http.createContext("/", server::handle);
            server.http.setExecutor(HttpLimits.limited(server.threads));
            server.http.start();
            return server;
        } catch (IOException e) {
            throw new StartException(
                    "monitoring.port: " + address.getHostString() + ":" + address.getPort() + " cannot be listened on: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Where the parts of the process register their metrics. */
    public Meters meters() {
        return new Meters(registry);
    }

    /** Publishes the groups that {@code samples} gives at each scrape. It must not block. */
    public void addGroups(GroupSelector selector, Supplier<List<GroupListing>> samples) {
        registry.getPrometheusRegistry().register(new GroupMetrics(selector, samples));
    }

    /** Publishes the largest of the tenants that {@code byShard} gives at each scrape. It must not block. */
    public void addTenants(Supplier<List<List<TenantUsage>>> byShard) {
        registry.getPrometheusRegistry().register(new TenantMetrics(byShard));
    }

    /** @param answers must not block */
    public void answerProbes(Function<Liveness.Probe, Liveness.Answer> answers) {
        probes = new MemberProbeRoute(answers);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            if (exchange.getRequestURI().getPath().equals(MEMBERS_LIVE)) {
                // Thousands of pods may ask, and their idle connections would leave none for /livez.
                exchange.getResponseHeaders().set("Connection", "close");
            }
            TextResponse response = List.of("GET", "HEAD").contains(exchange.getRequestMethod())
                    ? page(exchange.getRequestURI())
                    : new TextResponse(HttpURLConnection.HTTP_BAD_METHOD, TEXT, "use GET\n");
            response.send(exchange);
        }
    }

    private TextResponse page(URI uri) {
        return switch (uri.getPath()) {
            case "/metrics" -> TextResponse.ok(TEXT, scrape());
            case "/livez" -> TextResponse.ok(TEXT, "ok\n");
            case MEMBERS_LIVE -> probes.page(uri);
            case "/readyz" ->
                ready(List.of(Objects.requireNonNullElse(uri.getQuery(), "").split("&")));
            default -> new TextResponse(HttpURLConnection.HTTP_NOT_FOUND, TEXT, "try /metrics, /livez or /readyz\n");
        };
    }

    /** One at a time, so that scrapes never take more than one core. Probes do not wait for them. */
    private synchronized String scrape() {
        return registry.scrape();
    }

    /** The format and {@code exclude} are those of Kubernetes' own probes. */
    private TextResponse ready(List<String> parameters) {
        SortedMap<String, Boolean> results = readiness.run();
        results.keySet().removeIf(name -> parameters.contains("exclude=" + name));
        if (parameters.contains("exclude=quorum")) {
            results.remove("disk"); // whoever keeps a gateway without a quorum also keeps it without its coordinator
            results.remove("caught-up");
        }
        if (parameters.contains("exclude=outage") && readiness.isOutage()) {
            results.remove("upstream");
            results.remove("listening");
        }
        StringBuilder text = new StringBuilder();
        results.forEach((name, passed) -> text.append(
                passed ? "[+]" + name + " ok\n" : "[-]" + name + " failed" + readiness.reason(name) + "\n"));
        return new TextResponse(
                results.containsValue(false) ? HttpURLConnection.HTTP_UNAVAILABLE : HttpURLConnection.HTTP_OK,
                TEXT,
                text.toString());
    }

    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
        collections.close();
        registry.close();
    }
}
