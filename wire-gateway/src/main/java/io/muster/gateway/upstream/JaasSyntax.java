package io.muster.gateway.upstream;

import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/** Checks {@code sasl.jaas.config} before Kafka's client does, whose exceptions quote parts of it. */
public final class JaasSyntax {
    private JaasSyntax() {}

    /** Whether these client properties have a well-formed value, or none. A config provider's variable is not resolved. */
    public static boolean isValid(Map<String, String> properties) {
        String text = properties.get(SaslConfigs.SASL_JAAS_CONFIG);
        if (text == null || text.contains("${")) {
            return true;
        }
        try {
            JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(text)));
            return true;
        } catch (IllegalArgumentException | KafkaException e) {
            return false;
        }
    }
}
