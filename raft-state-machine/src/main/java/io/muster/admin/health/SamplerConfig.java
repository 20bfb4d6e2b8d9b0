package io.muster.admin.health;

import java.time.Duration;

/**
 * How the groups are sampled.
 *
 * @param enabled whether they are sampled in the background at all
 * @param interval the least time between two samples of a group; a node begins at most four batches in it
 * @param stuckAfter how long records wait without a commit until their partition is stuck
 * @param allGroups whether that includes every group of the brokers, and not only the classic ones that use a gateway
 */
public record SamplerConfig(boolean enabled, Duration interval, Duration stuckAfter, boolean allGroups) {
    public static final SamplerConfig OFF =
            new SamplerConfig(false, Duration.ofSeconds(10), Duration.ofMinutes(1), false);

    public SamplerConfig {
        if (interval.toMillis() < HealthSampler.BATCHES_PER_INTERVAL || stuckAfter.toMillis() < 1) {
            throw new IllegalArgumentException("too short: " + interval + " or " + stuckAfter);
        }
    }
}
