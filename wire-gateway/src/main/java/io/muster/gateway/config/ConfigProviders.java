package io.muster.gateway.config;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Kafka's config providers (KIP-421), asked for one variable at a time. Each of Kafka's clients would ask them itself, but would pass on a
 * variable that has no value, and Muster's own code would not see the values.
 */
public final class ConfigProviders {
    static final String KEY = AbstractConfig.CONFIG_PROVIDERS_CONFIG;
    private static final String VARIABLE_KEY = "variable";

    private final Map<String, String> settings = new HashMap<>();

    /** @param properties client properties, of which it takes {@code config.providers} and those below it */
    public ConfigProviders(Map<String, String> properties) {
        settings.putAll(properties);
        settings.keySet().removeIf(key -> !isSetBy(key));
    }

    /** Whether a client property names or configures providers. */
    public static boolean isSetBy(String key) {
        return key.equals(KEY) || key.startsWith(KEY + ".");
    }

    /** Whether a provider of this name is listed, and has a class. */
    public boolean has(String name) {
        return settings.containsKey(KEY + "." + name + ".class")
                && Stream.of(settings.getOrDefault(KEY, "").split(",", -1))
                        .anyMatch(listed -> listed.strip().equals(name));
    }

    /**
     * The value of a variable; empty if the provider has none.
     *
     * @param variable as in {@code ${name:path:key}}
     * @throws IllegalArgumentException with the reason, if the provider cannot be made or fails
     */
    public Optional<String> valueOf(String name, String variable) {
        Map<String, String> question = new HashMap<>(settings);
        question.put(KEY, name);
        question.put(VARIABLE_KEY, variable);
        try {
            Object value = new AbstractConfig(new ConfigDef(), question, false)
                    .originals()
                    .get(VARIABLE_KEY);
            return Optional.ofNullable(value).map(Object::toString).filter(text -> !text.equals(variable));
        } catch (RuntimeException | LinkageError e) {
            throw new IllegalArgumentException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
        }
    }
}
