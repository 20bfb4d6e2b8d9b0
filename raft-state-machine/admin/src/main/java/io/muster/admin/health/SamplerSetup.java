package io.muster.admin.health;

import io.muster.session.BatchedOffsets;
import io.muster.session.CoordinatedGroups;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The configuration and the broker clients that the process gives to the sampler.
 *
 * @param offsets reads offsets from the brokers; empty if the node knows no brokers
 * @param brokerGroups lists and describes the brokers' groups; empty if the node knows no brokers
 * @param pastBytes gives the bytes of heap that the lag history and the load of all groups may use
 * @param gatewayObstacle why clients cannot use the gateways, if the configuration shows that
 */
public record SamplerSetup(
        SamplerConfig config,
        Optional<BatchedOffsets> offsets,
        Optional<CoordinatedGroups> brokerGroups,
        LongSupplier pastBytes,
        Optional<String> gatewayObstacle) {
    /** A setup without background sampling and without brokers. */
    public static final SamplerSetup OFF =
            new SamplerSetup(SamplerConfig.OFF, Optional.empty(), Optional.empty(), () -> Long.MAX_VALUE);

    public SamplerSetup(
            SamplerConfig config,
            Optional<BatchedOffsets> offsets,
            Optional<CoordinatedGroups> brokerGroups,
            LongSupplier pastBytes) {
        this(config, offsets, brokerGroups, pastBytes, Optional.empty());
    }
}
