package io.muster.core.value.steering;

import io.muster.core.value.config.ConfigChoice;

/** The values of the group config {@code consumer.start.offset}: where a group starts in a topic that it has never read (ADR 35). */
public enum StartPolicy implements ConfigChoice {
    /** Muster commits nothing, and each consumer applies its {@code auto.offset.reset}. */
    CLIENT,
    EARLIEST,
    LATEST
}
