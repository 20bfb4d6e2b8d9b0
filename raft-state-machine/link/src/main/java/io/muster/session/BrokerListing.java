package io.muster.session;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks the brokers who they are. Thread-safe. */
public interface BrokerListing {
    /** Returns at once. The future fails with a readable message if no broker answers. */
    CompletableFuture<Brokers> read();

    /**
     * The upstream cluster.
     *
     * @param clusterId empty if it has none
     * @param brokers ordered by id
     */
    record Brokers(String clusterId, List<Broker> brokers) {
        public Brokers {
            brokers = List.copyOf(brokers);
        }
    }

    /**
     * One broker.
     *
     * @param address {@code host:port}
     * @param rack empty if it has none, or is not live
     * @param live false for a broker that the node remembers, and that the cluster does not list now
     */
    record Broker(int id, String address, String rack, boolean live) {}
}
