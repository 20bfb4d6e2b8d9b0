package io.muster.cli.config;

import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Kafka's client knows fewer spellings of numbers and flags than YAML does. */
final class PropertySpelling {
    private static final Map<String, ConfigDef.ConfigKey> KEYS =
            AdminClientConfig.configDef().configKeys();

    private PropertySpelling() {}

    /** Gives {@code true} for a flag's {@code yes}, and {@code 30000} for a number's {@code 30_000}. Texts, such as passwords, stay as typed. */
    static String forKafka(String name, String typed) {
        ConfigDef.ConfigKey key = KEYS.get(name);
        return switch (key == null ? ConfigDef.Type.STRING : key.type) {
            case BOOLEAN -> ConfigScalars.flag(typed).map(String::valueOf).orElse(typed);
            case SHORT, INT, LONG, DOUBLE ->
                ConfigScalars.number(typed).map(String::valueOf).orElse(typed);
            case STRING, PASSWORD, LIST, CLASS -> typed;
        };
    }
}
