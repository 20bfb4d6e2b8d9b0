package io.muster.admin.health;

import java.time.Duration;

/**
 * The node's settings for sampling groups.
 *
 * @param enabled whether groups are sampled in the background at all
 * @param interval the minimum time between two samples of a group; a node starts at most four batches in this time
 * @param stuckAfter how long records may wait without a commit before their partition counts as stuck
 * @param allGroups whether every group at the brokers is sampled, and not only the classic ones that use a gateway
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
