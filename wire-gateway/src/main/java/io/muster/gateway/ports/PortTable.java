package io.muster.gateway.ports;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.gateway.config.DirectListener;
import io.muster.gateway.config.GatewayLocation;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.session.AddressScheme;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * Gives each broker a port for good: the base port plus its id if that is possible, and otherwise a spare one (ADR 11). A port never
 * passes to another broker, not even after its own was removed. Thread-safe.
 */
final class PortTable {
    /** By default the spare ports lie above those of usual ids, and below the ports of outgoing connections. */
    private static final int SPARE_OFFSET = 9_000;

    private static final int SPARE_PORTS = 1_000;

    private final GatewayLocation location;
    private final Optional<DirectListener> direct;
    private final Optional<PortFile> file;

    @GuardedBy("this")
    private final Map<Integer, Integer> ports = new HashMap<>();

    /** The brokers whose spare port has never been open, and may still be exchanged. */
    @GuardedBy("this")
    private final Set<Integer> tentative = new HashSet<>();

    private volatile AddressScheme addresses;

    PortTable(GatewayLocation location, Optional<DirectListener> direct) {
        this.direct = direct;
        this.location = location;
        this.file = location.portsFile()
                .filter(path -> !location.addresses().sharesPort())
                .map(path -> new PortFile(path, location.basePort()));
        file.map(PortFile::read).orElse(Map.of()).forEach((brokerId, port) -> {
            if (port >= location.basePort() && port <= location.maxPort() && isFree(port)) {
                ports.put(brokerId, port);
            }
        });
        this.addresses = currentAddresses();
    }

    /** The broker's port, which is chosen now if it has none; empty if the range is used up. Does not block. */
    synchronized OptionalInt reserve(int brokerId) {
        if (ports.containsKey(brokerId)) {
            return OptionalInt.of(ports.get(brokerId));
        }
        if (location.fits(brokerId) && isFree(location.basePort() + brokerId)) {
            ports.put(brokerId, location.basePort() + brokerId);
            return OptionalInt.of(location.basePort() + brokerId);
        }
        return reserveSpare(brokerId, Set.of());
    }

    /**
     * Chooses another spare port for a broker whose port cannot be opened. Empty if there is none, or clients may know the old one.
     *
     * @param refused the ports that were tried
     */
    synchronized OptionalInt exchange(int brokerId, Set<Integer> refused) {
        if (!tentative.remove(brokerId)) {
            return OptionalInt.empty();
        }
        ports.remove(brokerId);
        addresses = currentAddresses();
        return reserveSpare(brokerId, refused);
    }

    /** Makes the broker's port final, before clients learn it. Writes the file if it has changed. */
    void confirm(int brokerId) {
        Map<Integer, Integer> confirmed = new TreeMap<>();
        synchronized (this) {
            tentative.remove(brokerId);
            confirmed.putAll(ports);
            confirmed.keySet().removeAll(tentative);
        }
        file.ifPresent(kept -> kept.write(confirmed));
    }

    AddressScheme addresses() {
        return addresses;
    }

    /** The advertised address of a broker whose port is open. */
    BrokerAddress addressOf(int brokerId) {
        return BrokerAddress.in(addresses, brokerId);
    }

    /** The search begins at a place that follows from the id, so a gateway that has lost its file mostly finds the same ports again. */
    @GuardedBy("this")
    private OptionalInt reserveSpare(int brokerId, Set<Integer> refused) {
        int range = location.maxPort() - location.basePort() + 1;
        int count = Math.min(SPARE_PORTS, range);
        int first = Math.min(SPARE_OFFSET, range - count) + brokerId % count;
        for (int offset = first; offset < first + range; offset++) {
            int port = location.basePort() + offset % range;
            if (!refused.contains(port) && isFree(port)) {
                ports.put(brokerId, port);
                tentative.add(brokerId);
                addresses = currentAddresses();
                return OptionalInt.of(port);
            }
        }
        return OptionalInt.empty();
    }

    @GuardedBy("this")
    private boolean isFree(int port) {
        return !ports.containsValue(port)
                && !location.isBootstrap(port)
                && direct.filter(own -> own.listensOn(port)).isEmpty();
    }

    @GuardedBy("this")
    private AddressScheme currentAddresses() {
        Map<Integer, Integer> spare = new TreeMap<>(ports);
        spare.entrySet().removeIf(one -> one.getValue() - location.basePort() == one.getKey());
        return new AddressScheme(location.host(), location.basePort(), spare);
    }
}
