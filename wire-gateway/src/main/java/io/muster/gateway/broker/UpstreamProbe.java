package io.muster.gateway.broker;

import io.muster.gateway.config.PluginClasses;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.kafka.BrokerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Tries the settings for upstream without starting a gateway. */
public final class UpstreamProbe {
    private UpstreamProbe() {}

    /**
     * What one address answered.
     *
     * @param address {@code host:port}
     * @param clusterId empty if it did not answer, or has none
     * @param brokers {@code host:port} by id, as it names them; empty if it did not answer
     * @param failure why it did not answer; empty if it did
     */
    public record BrokerAnswer(String address, String clusterId, Map<Integer, String> brokers, String failure) {
        public boolean answered() {
            return failure.isEmpty();
        }
    }

    /**
     * Checks the types and values of the client properties, and loads the classes that they name. Opens no connection.
     *
     * @throws IllegalArgumentException with one line, if Kafka's client refuses one
     */
    public static void checkProperties(UpstreamConfig config) {
        PluginClasses.check(config);
        Map<String, Object> properties = new HashMap<>(config.clientProperties());
        properties.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, config.bootstrapServers());
        try {
            var unused = new AdminClientConfig(properties);
        } catch (KafkaException e) {
            throw BrokerSession.unusable(e);
        }
    }

    /**
     * Asks one address for its cluster, as Muster's own principal. Blocks for up to ten seconds per IP address.
     *
     * @param address {@code host:port}
     * @throws IllegalArgumentException with one line, if no client can be made with the properties
     */
    public static BrokerAnswer ask(UpstreamConfig config, String address) {
        UpstreamConfig only =
                new UpstreamConfig(List.of(address), config.clusterName(), config.clientProperties(), config.shared());
        try (BrokerSession session = new BrokerSession(only)) {
            Node broker = new KnownBrokers(only).bootstrap().get(0);
            ClusterView view = ClusterView.of(broker, session);
            Map<Integer, String> brokers = new TreeMap<>();
            view.brokers().forEach((id, each) -> brokers.put(id, addressOf(each)));
            return new BrokerAnswer(address, Objects.requireNonNullElse(view.clusterId(), ""), brokers, "");
        } catch (UpstreamException e) {
            return new BrokerAnswer(address, "", Map.of(), failureOf(e.getCause(), address));
        }
    }

    private static String addressOf(BrokerAddress broker) {
        return Utils.formatAddress(broker.host(), broker.port());
    }

    /** Kafka's client reports most failures with one message, so a plain connection distinguishes them. */
    private static String failureOf(@Nullable Throwable cause, String address) {
        if (cause instanceof AuthenticationException) {
            return String.valueOf(cause.getMessage());
        }
        try {
            return failureOf(InetAddress.getAllByName(Utils.getHost(address)), Utils.getPort(address));
        } catch (UnknownHostException e) {
            return "the host name is unknown";
        }
    }

    private static String failureOf(InetAddress[] addresses, int port) {
        String failure = "";
        for (InetAddress address : addresses) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address, port), ClusterView.TIMEOUT_MILLIS);
                return "it accepts connections, but does not answer as a broker; check security.protocol in upstream.properties";
            } catch (IOException e) {
                failure = String.valueOf(e.getMessage());
            }
        }
        return failure;
    }
}
