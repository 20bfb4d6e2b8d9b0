package io.muster.core.value.steering;

import io.muster.core.value.config.ConfigChoice;

/** The values of the group config {@code consumer.stuck.action}: what Muster does about a stalled partition (ADR 37). */
public enum StuckAction implements ConfigChoice {
    REPORT,
    REASSIGN
}
