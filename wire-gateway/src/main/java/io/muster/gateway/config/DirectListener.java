package io.muster.gateway.config;

import io.muster.gateway.upstream.BrokerAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;

/**
 * The brokers' listener on which records bypass the gateways (ADR 32). A broker that advertises {@code host} and one of the ports on it is a
 * coordinator broker.
 *
 * @param name in upper case, as Kafka compares it
 * @param basePort where this gateway listens for {@code firstPort}; the other ports follow it
 */
public record DirectListener(String name, String host, int firstPort, int lastPort, int basePort) {
    private static final Pattern FORM =
            Pattern.compile("([\\w-]+)://(?:([\\w.-]+)|\\[([\\p{XDigit}:.]+)]):(\\d{1,5})(?:-(\\d{1,5}))?");

    /** @throws IllegalArgumentException with the rest of a sentence about the setting */
    public DirectListener {
        if (host.matches("[0.:]+")) {
            throw new IllegalArgumentException("must give the host by which clients reach the gateways, not " + host);
        }
        if (firstPort < 1
                || lastPort < firstPort
                || Math.max(firstPort, basePort) + lastPort - firstPort > GatewayLocation.HIGHEST_PORT) {
            throw new IllegalArgumentException("must give a rising range of ports between 1 and 65535");
        }
    }

    /** @throws IllegalArgumentException with the rest of a sentence about the setting */
    public static DirectListener parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("must give the listener's name, and Muster's host and ports on it, as in"
                    + " DIRECT://balancer:17092-17094, but is '" + text + "'");
        }
        int firstPort = Integer.parseInt(parts.group(4));
        return new DirectListener(
                parts.group(1).toUpperCase(Locale.ROOT),
                Objects.requireNonNullElse(parts.group(2), parts.group(3)),
                firstPort,
                parts.group(5) == null ? firstPort : Integer.parseInt(parts.group(5)),
                firstPort);
    }

    /** A copy for a gateway that listens on other ports than the advertised ones. */
    public DirectListener withBasePort(int port) {
        return new DirectListener(name, host, firstPort, lastPort, port);
    }

    /** Whether this advertised address leads to the gateways. */
    public boolean includes(BrokerAddress address) {
        return address.host().equalsIgnoreCase(host) && address.port() >= firstPort && address.port() <= lastPort;
    }

    /** Where this gateway listens for an advertised port. */
    public int localPort(int advertisedPort) {
        return basePort + advertisedPort - firstPort;
    }

    public boolean listensOn(int port) {
        return port >= basePort && port <= localPort(lastPort);
    }

    @Override
    public String toString() {
        return name + "://" + Utils.formatAddress(host, firstPort) + (lastPort == firstPort ? "" : "-" + lastPort);
    }
}
