package io.muster.admin.health;

import io.muster.session.BatchedOffsets;
import io.muster.session.CoordinatedGroups;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What the sampler gets from its process.
 *
 * @param offsets empty if the node knows no brokers
 * @param brokerGroups empty if the node knows no brokers
 * @param pastBytes the heap for the past of all groups' lag
 */
public record SamplerSetup(
        SamplerConfig config,
        Optional<BatchedOffsets> offsets,
        Optional<CoordinatedGroups> brokerGroups,
        LongSupplier pastBytes) {
    /** Samples nothing by itself. */
    public static final SamplerSetup OFF =
            new SamplerSetup(SamplerConfig.OFF, Optional.empty(), Optional.empty(), () -> Long.MAX_VALUE);
}
