package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.MeterNotFoundException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.config.GatewayConfig;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.coordinator.Coordinator;
import io.muster.gateway.metrics.Meters;
import io.muster.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** A gateway that listens, before a stand-in broker. The clock of its event loops stands still, so no request gets stale by chance. */
public final class OpenGateway implements AutoCloseable {
    private final int basePort;
    private final Gateway gateway;
    private final MeterRegistry metrics;
    private final AtomicLong loopNanos;

    private OpenGateway(int basePort, Gateway gateway, MeterRegistry metrics, AtomicLong loopNanos) {
        this.loopNanos = loopNanos;
        this.metrics = metrics;
        this.basePort = basePort;
        this.gateway = gateway;
    }

    /** Starts it at free ports for brokers 0 to 2. */
    public static OpenGateway before(StandInBroker broker, Coordinator groups, UnaryOperator<GatewayConfig> changed)
            throws Exception {
        return at(freePorts(), broker, groups, changed);
    }

    public static OpenGateway at(
            int basePort, StandInBroker broker, Coordinator groups, UnaryOperator<GatewayConfig> changed)
            throws Exception {
        AtomicLong loopNanos = new AtomicLong();
        UpstreamConfig upstream = new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", Map.of());
        MeterRegistry metrics = new SimpleMeterRegistry();
        Gateway gateway = new Gateway(
                changed.apply(GatewayConfig.of("127.0.0.1", "127.0.0.1", basePort)),
                new BrokerClient(upstream),
                groups,
                CoordinatorConfig.defaults("test"),
                Optional.of(new Meters(metrics)),
                loopNanos::get);

        try {
            gateway.start().get(30, TimeUnit.SECONDS);
        } catch (Exception e) {
            gateway.close();
            throw e;
        }
        return new OpenGateway(basePort, gateway, metrics, loopNanos);
    }

    public static UnaryOperator<GatewayConfig> silenceTimeout(Duration silence) {
        return config -> config.with(new GatewayConfig.RequestTimeouts(
                config.timeouts().lateAfter(),
                config.timeouts().request(),
                config.timeouts().finishWithin(),
                Optional.of(silence)));
    }

    public int port(int brokerId) {
        return basePort + brokerId;
    }

    /** Waits until a metric, named without {@code muster.gateway.}, has this value. */
    public void awaitMetric(double value, String name, String... labels) {
        await(name)
                .atMost(Duration.ofSeconds(20))
                .pollDelay(Duration.ZERO)
                .ignoreException(MeterNotFoundException.class)
                .untilAsserted(() -> assertThat(metric(name, labels)).isEqualTo(value));
    }

    /** The value of a metric, named without {@code muster.gateway.}. */
    public double metric(String name, String... labels) {
        return metrics.get("muster.gateway." + name)
                .tags(labels)
                .meter()
                .measure()
                .iterator()
                .next()
                .getValue();
    }

    /** Moves the clock of the event loops at once. */
    void advance(Duration time) {
        loopNanos.addAndGet(time.toNanos());
    }

    public Gateway gateway() {
        return gateway;
    }

    /** See {@link Gateway#drain(Duration, Duration)}. */
    public void drain(Duration timeout, Duration maxStep) {
        gateway.drain(timeout, maxStep);
    }

    @Override
    public void close() {
        gateway.close();
    }

    /** The first of three ports in a row that nobody listens on. */
    public static int freePorts() {
        return TestPorts.findRange(3);
    }

    /** Occupies a port. */
    public static ServerSocket listening(int port) throws IOException {
        ServerSocket socket = new ServerSocket();
        try {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
