package io.muster.gateway.tls;

import io.muster.gateway.channel.TlsLayer;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.support.LogThrottle;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.ssl.SslFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * TLS on the clients' connections to the brokers. Kafka's own factory reads the {@code ssl.*} properties, so they mean the same as on
 * Muster's own connections, host name verification included. Thread-safe.
 */
public final class UpstreamTls implements UpstreamLogin, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UpstreamTls.class);

    private volatile SslFactory engines;
    private final LogThrottle warnings = LogThrottle.oncePer(Duration.ofSeconds(10));

    UpstreamTls(SslFactory engines) {
        this.engines = engines;
    }

    static SslFactory enginesOf(UpstreamConfig config) {
        AdminClientConfig parsed = config.adminConfig();
        Map<String, Object> values = new HashMap<>(parsed.originals());
        values.putAll(parsed.values());
        SslFactory engines = new SslFactory(ConnectionMode.CLIENT);
        engines.configure(values);
        return engines;
    }

    /** For the connections that are opened from now on. */
    void use(SslFactory renewed) {
        engines = renewed;
    }

    /**
     * Empty if the brokers do not speak TLS.
     *
     * @throws IllegalArgumentException if the properties are unusable
     */
    public static Optional<UpstreamTls> of(UpstreamConfig config) {
        try {
            return config.usesTls() ? Optional.of(new UpstreamTls(enginesOf(config))) : Optional.empty();
        } catch (KafkaException e) {
            throw new IllegalArgumentException("upstream.properties: " + e.getMessage(), e);
        }
    }

    /** Requests wait for the handshake. It has no timeout, so that a silent broker is treated as it is without TLS (ADR 10). */
    public void secure(Channel channel, BrokerAddress broker) {
        SslHandler tls = new SslHandler(engines.createSslEngine(broker.host(), broker.port()));
        tls.setHandshakeTimeoutMillis(0);
        var _ = tls.handshakeFuture().addListener(done -> {
            if (done.cause() instanceof SSLException failure && channel.isActive()) {
                warnings.at(LOG, Level.WARN)
                        .addKeyValue("broker", broker)
                        .addKeyValue("reason", failure.getMessage())
                        .log("a TLS handshake with a broker failed");
            }
        });
        TlsLayer.addTo(channel, tls);
    }

    @Override
    public void close() {
        engines.close();
    }
}
