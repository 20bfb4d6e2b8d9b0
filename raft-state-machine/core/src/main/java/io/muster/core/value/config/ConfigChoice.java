package io.muster.core.value.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An enum whose constants are the values of a config. */
public interface ConfigChoice {
    /** The choice with this name, in any case. */
    static <C extends ConfigChoice> Optional<C> named(C[] choices, String name) {
        return Stream.of(choices)
                .filter(choice -> choice.name().equalsIgnoreCase(name))
                .findFirst();
    }

    static List<String> configValues(ConfigChoice[] choices) {
        return Stream.of(choices).map(ConfigChoice::configValue).toList();
    }

    String name();

    /** The name as configs spell it. */
    default String configValue() {
        return name().toLowerCase(Locale.ROOT);
    }
}
