package io.muster.server.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.grpc.ManagedChannel;
import io.muster.node.data.StartException;
import io.muster.rpc.client.AdminPeers;
import io.muster.security.ClusterCredentials;
import io.muster.security.ClusterTls;
import io.muster.server.config.ConsoleConfig;
import io.muster.server.config.MusterConfig.ConfiguredNode;
import io.muster.server.monitoring.HttpLimits;
import io.muster.server.monitoring.TextResponse;
import io.muster.support.DaemonThreads;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the console on threads of its own, over TLS if the cluster has certificates. It costs nothing while no page is open. */
public final class ConsoleServer implements AutoCloseable {
    /** Each takes up to two of the node's 256 watches. */
    static final int MAX_PAGES = 32;

    private static final Logger LOG = LoggerFactory.getLogger(ConsoleServer.class);

    /** Trusted Types make the browser refuse to parse any string as HTML, except for the page's own templates. */
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                    + " require-trusted-types-for 'script'; trusted-types lit-html",
            "X-Content-Type-Options",
            "nosniff",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Referrer-Policy",
            "no-referrer",
            "Cache-Control",
            "no-store",
            "Allow",
            "GET, HEAD");

    private final ExecutorService threads = DaemonThreads.cachedPool("console");
    private final Semaphore pages = new Semaphore(MAX_PAGES);
    private final HttpServer http;
    private final ConsoleAccess access;
    private final String nodeId;
    private final ManagedChannel node;

    private ConsoleServer(
            HttpServer http, ConsoleAccess access, ConfiguredNode self, @Nullable ClusterCredentials credentials) {
        this.http = http;
        this.access = access;
        this.nodeId = self.id();
        this.node = AdminPeers.channelTo(self.rpc().host(), self.rpc().port(), credentials)
                .build();
    }

    /**
     * Starts to serve, and logs the URL.
     *
     * @param self the node whose admin service is shown
     * @throws StartException if the address cannot be bound
     */
    public static ConsoleServer start(
            ConsoleConfig config, ConfiguredNode self, @Nullable ClusterCredentials credentials) throws StartException {
        Optional<ClusterTls> tls =
                config.useTls() && credentials instanceof ClusterTls own ? Optional.of(own) : Optional.empty();
        ConsoleServer server =
                new ConsoleServer(listen(config, tls), new ConsoleAccess(tls, config.hostNames()), self, credentials);
        server.http.createContext("/", server::handle);
        server.http.setExecutor(HttpLimits.limited(server.threads));
        server.http.start();
        LOG.atInfo()
                .addKeyValue(
                        "url",
                        (tls.isPresent() ? "https://" : "http://") + config.listenHost() + ":" + config.port() + "/")
                .log("the console is served");
        return server;
    }

    private static HttpServer listen(ConsoleConfig config, Optional<ClusterTls> tls) throws StartException {
        HttpLimits.apply();
        InetSocketAddress address = new InetSocketAddress(config.listenHost(), config.port());
        try {
            if (tls.isEmpty()) {
                return HttpServer.create(address, 0);
            }
            HttpsConfigurator configurator = askingForCertificates(tls.get());
            HttpsServer https = HttpsServer.create(address, 0);
            https.setHttpsConfigurator(configurator);
            return https;
        } catch (IOException | GeneralSecurityException e) {
            throw new StartException(
                    "console.port: " + config.listenHost() + ":" + config.port() + " cannot be listened on: "
                            + e.getMessage(),
                    e);
        }
    }

    /** A browser without a certificate completes the handshake, so that {@link ConsoleAccess} can explain the refusal. */
    private static HttpsConfigurator askingForCertificates(ClusterTls tls) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {tls.keyManager()}, new TrustManager[] {tls.trustManager()}, null);
        return new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = context.getDefaultSSLParameters();
                parameters.setWantClientAuth(true);
                connection.setSSLParameters(parameters);
            }
        };
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            HEADERS.forEach(exchange.getResponseHeaders()::set);
            String method = exchange.getRequestMethod();
            Optional<TextResponse> refusal = access.refusal(exchange);
            if (refusal.isPresent()) {
                refusal.get().send(exchange);
            } else if (!method.equals("GET") && !method.equals("HEAD")) {
                TextResponse.error(HttpURLConnection.HTTP_BAD_METHOD, "The console is read-only.")
                        .send(exchange);
            } else if (method.equals("GET")
                    && exchange.getRequestURI().getPath().equals("/api/events")) {
                stream(exchange);
            } else {
                answer(exchange.getRequestURI()).send(exchange);
            }
        }
    }

    private TextResponse answer(URI uri) throws IOException {
        return ConsoleFiles.find(uri.getPath())
                .or(() -> new ConsoleQueries(node).answer(uri))
                .orElseGet(() -> TextResponse.error(HttpURLConnection.HTTP_NOT_FOUND, "The console has no such page."));
    }

    private void stream(HttpExchange exchange) throws IOException {
        if (!pages.tryAcquire()) {
            TextResponse.error(
                            HttpURLConnection.HTTP_UNAVAILABLE, "A node updates at most " + MAX_PAGES + " open pages.")
                    .send(exchange);
            return;
        }
        try {
            new EventStream(node, nodeId).serve(exchange);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            pages.release();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        http.stop(0);
        node.shutdownNow();
    }
}
