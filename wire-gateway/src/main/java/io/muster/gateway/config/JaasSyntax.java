package io.muster.gateway.config;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/** The syntax of {@code sasl.jaas.config}. It is checked before Kafka's client does so, whose exceptions quote parts of it. */
public final class JaasSyntax {
    public static final String KEY = SaslConfigs.SASL_JAAS_CONFIG;

    private JaasSyntax() {}

    /** Whether these client properties have a well-formed value, or none. */
    public static boolean isValid(Map<String, String> properties) {
        String text = properties.get(KEY);
        if (text == null) {
            return true;
        }
        try {
            JaasContext.loadClientContext(Map.of(KEY, new Password(text)));
            return true;
        } catch (IllegalArgumentException | KafkaException e) {
            return false;
        }
    }

    /** The class of the login module; empty unless the properties have a well-formed value. */
    static Optional<String> loginModule(Map<String, String> properties) {
        return Optional.ofNullable(properties.get(KEY))
                .filter(text -> isValid(properties))
                .map(text -> JaasContext.loadClientContext(Map.of(KEY, new Password(text)))
                        .configurationEntries()
                        .get(0)
                        .getLoginModuleName());
    }

    /** Whether what follows this beginning of a value is inside quotes. */
    public static boolean isInQuotes(String before) {
        char quote = 0;
        boolean escaped = false;
        for (int i = 0; i < before.length(); i++) {
            char each = before.charAt(i);
            if (quote == 0 && (each == '"' || each == '\'')) {
                quote = each;
            } else if (each == quote && !escaped) {
                quote = 0;
            }
            escaped = each == '\\' && !escaped;
        }
        return quote != 0;
    }

    /** Whether what stands between these two parts is the whole value of an option, in quotes or not. */
    public static boolean isOptionValue(String before, String after) {
        return isInQuotes(before)
                ? before.matches("(?s).*=\\s*[\"']") && after.startsWith(before.substring(before.length() - 1))
                : before.stripTrailing().endsWith("=") && after.matches("(?s)([\\s;].*)?");
    }

    /** How a text is written inside quotes of either kind. */
    public static String escape(String text) {
        return text.replaceAll("[\\\\\"']", "\\\\$0").replace("\n", "\\n").replace("\r", "\\r");
    }
}
