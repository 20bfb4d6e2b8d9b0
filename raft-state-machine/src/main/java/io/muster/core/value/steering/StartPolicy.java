package io.muster.core.value.steering;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The values of the group config {@code consumer.start.offset}: where a group starts in a topic that it has never read (ADR 35). */
public enum StartPolicy {
    /** Muster commits nothing, and each consumer applies its {@code auto.offset.reset}. */
    CLIENT,
    EARLIEST,
    LATEST;

    /** The policy with this name, in any case. */
    public static Optional<StartPolicy> named(String name) {
        return Stream.of(values())
                .filter(policy -> policy.name().equalsIgnoreCase(name))
                .findFirst();
    }

    public static List<String> configValues() {
        return Stream.of(values()).map(StartPolicy::configValue).toList();
    }

    public String configValue() {
        return name().toLowerCase(Locale.ROOT);
    }
}
