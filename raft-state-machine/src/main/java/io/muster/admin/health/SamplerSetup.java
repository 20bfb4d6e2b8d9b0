package io.muster.admin.health;

import io.muster.session.BatchedOffsets;
import io.muster.session.BrokerClassicGroups;
import java.util.Optional;

/**
 * What the sampler gets from its process.
 *
 * @param offsets empty if the node knows no brokers
 * @param classicGroups empty if the node knows no brokers
 * @param pastBytes the heap for the past of all groups' lag
 */
public record SamplerSetup(
        SamplerConfig config,
        Optional<BatchedOffsets> offsets,
        Optional<BrokerClassicGroups> classicGroups,
        long pastBytes) {
    /** Samples nothing by itself. */
    public static final SamplerSetup OFF =
            new SamplerSetup(SamplerConfig.OFF, Optional.empty(), Optional.empty(), Long.MAX_VALUE);
}
