package io.muster.gateway.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * How a gateway follows upstream's brokers.
 *
 * @param period the time between two refreshes of the brokers
 * @param retention how long a broker keeps its port while upstream does not list it
 * @param file where the brokers are kept through restarts, if anywhere
 */
public record BrokerWatchConfig(Duration period, Duration retention, Optional<Path> file) {
    public static final BrokerWatchConfig DEFAULT =
            new BrokerWatchConfig(Duration.ofSeconds(10), Duration.ofMinutes(15), Optional.empty());
}
