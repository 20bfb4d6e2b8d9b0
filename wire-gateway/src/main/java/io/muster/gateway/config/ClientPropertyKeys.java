package io.muster.gateway.config;

import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;

/** The properties that Kafka's clients know. Muster's connections take those of the admin client. */
public final class ClientPropertyKeys {
    private static final Map<String, ConfigDef.ConfigKey> ADMIN =
            AdminClientConfig.configDef().configKeys();

    private ClientPropertyKeys() {}

    /** What a property holds, if Muster's connections use it. */
    public enum Kind {
        TEXT,
        PASSWORD,
        LIST,
        NUMBER,
        FLAG,
        FOR_PRODUCERS_OR_CONSUMERS,
        /** A mistake, or the property of a plug-in. */
        UNKNOWN
    }

    public static Kind kindOf(String key) {
        if (ConfigProviders.isSetBy(key)) {
            return key.equals(ConfigProviders.KEY) ? Kind.LIST : Kind.TEXT;
        }
        ConfigDef.ConfigKey known = ADMIN.get(key);
        if (known == null) {
            boolean other = ConsumerConfig.configNames().contains(key)
                    || ProducerConfig.configNames().contains(key);
            return other ? Kind.FOR_PRODUCERS_OR_CONSUMERS : Kind.UNKNOWN;
        }
        return switch (known.type) {
            case STRING, CLASS -> Kind.TEXT;
            case PASSWORD -> Kind.PASSWORD;
            case LIST -> Kind.LIST;
            case SHORT, INT, LONG, DOUBLE -> Kind.NUMBER;
            case BOOLEAN -> Kind.FLAG;
        };
    }

    /** The properties that Muster's connections use. */
    public static SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>(ADMIN.keySet());
        names.add(ConfigProviders.KEY);
        return names;
    }
}
