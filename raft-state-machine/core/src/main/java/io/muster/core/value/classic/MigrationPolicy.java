package io.muster.core.value.classic;

import io.muster.core.value.config.ConfigChoice;

/** Which way a group with live members may change its protocol, as Kafka's {@code group.consumer.migration.policy}. */
public enum MigrationPolicy implements ConfigChoice {
    BIDIRECTIONAL,
    UPGRADE,
    DOWNGRADE,
    /** Neither way, and classic members cannot join a consumer group. */
    DISABLED;

    public boolean allowsUpgrade() {
        return this == BIDIRECTIONAL || this == UPGRADE;
    }

    public boolean allowsDowngrade() {
        return this == BIDIRECTIONAL || this == DOWNGRADE;
    }
}
