package io.muster.gateway.direct;

import io.muster.gateway.upstream.BrokerAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * What one broker's configuration says about a listener.
 *
 * @param upstream where Muster sends its own requests to that broker
 * @param configs the values of {@link #KEYS} that are set
 */
public record ListenerSettings(String name, BrokerAddress upstream, Map<String, String> configs) {
    private static final String BOUND = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final String PROTOCOLS = "listener.security.protocol.map";
    private static final String CONTROLLERS = "controller.listener.names";
    private static final String INTER_BROKER = "inter.broker.listener.name";
    private static final String INTER_BROKER_PROTOCOL = "security.inter.broker.protocol";
    static final List<String> KEYS =
            List.of(BOUND, ADVERTISED, PROTOCOLS, CONTROLLERS, INTER_BROKER, INTER_BROKER_PROTOCOL);

    /** Where Muster reaches the listener itself; empty if the broker lacks it. */
    Optional<BrokerAddress> bound() {
        return own(BOUND).map(this::atUpstreamHost);
    }

    Optional<BrokerAddress> advertised() {
        return own(ADVERTISED).map(ListenerSettings::addressIn);
    }

    String protocol() {
        return own(PROTOCOLS)
                .map(entry -> entry.substring(entry.indexOf(':') + 1).strip().toUpperCase(Locale.ROOT))
                .orElse(name);
    }

    /** Whether brokers, controllers or Muster itself depend on it, so that it must not advertise the gateways. */
    boolean isInternal() {
        return advertised().equals(Optional.of(upstream))
                || own(CONTROLLERS).isPresent()
                || own(configs.containsKey(INTER_BROKER) ? INTER_BROKER : INTER_BROKER_PROTOCOL)
                        .isPresent();
    }

    /** The same as {@link #bound} for all of the broker's listeners. */
    List<BrokerAddress> allBound() {
        return entries(BOUND).map(this::atUpstreamHost).toList();
    }

    /** The lines of {@code server.properties} that keep the other listeners. The port is used only if the broker lacks this one. */
    List<String> linesFor(int port, BrokerAddress advertised, String protocol) {
        return List.of(
                line(BOUND, own(BOUND).orElse(name + "://" + Utils.formatAddress(upstreamInterface(), port))),
                line(ADVERTISED, name + "://" + Utils.formatAddress(advertised.host(), advertised.port())),
                line(PROTOCOLS, name + ":" + protocol));
    }

    /** A new listener must not open a broker to more networks than the one that Muster uses. Empty for all interfaces. */
    private String upstreamInterface() {
        return entries(BOUND)
                .map(ListenerSettings::addressIn)
                .filter(at -> at.port() == upstream.port())
                .map(BrokerAddress::host)
                .findFirst()
                .orElse("");
    }

    private BrokerAddress atUpstreamHost(String entry) {
        return new BrokerAddress(upstream.host(), addressIn(entry).port());
    }

    private String line(String key, String entry) {
        return Stream.concat(entries(key).filter(each -> !nameOf(each).equals(name)), Stream.of(entry))
                .collect(Collectors.joining(",", key + "=", ""));
    }

    private Optional<String> own(String key) {
        return entries(key).filter(entry -> nameOf(entry).equals(name)).findFirst();
    }

    /** Includes what Kafka assumes only for as long as a key is not set. */
    private Stream<String> entries(String key) {
        if (key.equals(ADVERTISED) && !configs.containsKey(key)) {
            return entries(BOUND).filter(entry -> !isNamedIn(CONTROLLERS, entry));
        }
        return key.equals(PROTOCOLS)
                ? Stream.concat(
                        written(key),
                        written(CONTROLLERS)
                                .filter(each -> !isNamedIn(key, each))
                                .map(each -> each + ":PLAINTEXT"))
                : written(key);
    }

    private boolean isNamedIn(String key, String entry) {
        return written(key).anyMatch(each -> nameOf(each).equals(nameOf(entry)));
    }

    private Stream<String> written(String key) {
        return Stream.of(configs.getOrDefault(key, "").split(","))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty());
    }

    private static String nameOf(String entry) {
        return entry.split(":", 2)[0].strip().toUpperCase(Locale.ROOT);
    }

    private static BrokerAddress addressIn(String entry) {
        int colon = entry.lastIndexOf(':');
        return new BrokerAddress(
                entry.substring(0, colon).replaceAll("^.*://|[\\[\\]]", ""),
                Integer.parseInt(entry.substring(colon + 1)));
    }
}
