package io.muster.server.config;

import io.muster.gateway.config.ClientPropertyKeys;
import io.muster.gateway.config.ClientPropertyKeys.Kind;
import io.muster.gateway.config.JaasSyntax;
import io.muster.gateway.config.Kerberos;
import io.muster.server.config.yaml.ConfigSection;
import io.muster.server.config.yaml.YamlDocument;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Warns of client properties that Kafka's client would silently ignore. None is refused: a plug-in may read any key, and a node
 * that has run with one must still start.
 */
final class PropertyWarnings {
    private static final String PROTOCOL = "security.protocol";
    private static final String MECHANISM = "sasl.mechanism";
    private static final List<String> MECHANISMS =
            List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI");
    private static final int MAX_TYPOS = 2;
    private static final Map<String, String> OF_LIBRDKAFKA = Map.of(
            "sasl.username", JaasSyntax.KEY,
            "sasl.password", JaasSyntax.KEY,
            "ssl.ca.location", "ssl.truststore.location with ssl.truststore.type PEM",
            "ssl.certificate.location", "ssl.keystore.location with ssl.keystore.type PEM",
            "ssl.key.location", "ssl.keystore.location with ssl.keystore.type PEM");

    private final ConfigSection upstream;
    private final Map<String, String> values;

    /** @param values of all properties, resolved */
    PropertyWarnings(ConfigSection upstream, Map<String, String> values) {
        this.upstream = upstream;
        this.values = values;
    }

    void check(Collection<ClientProperty> properties) {
        properties.forEach(
                property -> aboutKey(property).ifPresent(message -> upstream.warn(property.path(), message)));
        String protocol = values.getOrDefault(PROTOCOL, "PLAINTEXT").strip().toUpperCase(Locale.ROOT);
        if (!protocol.matches("(SASL_)?(SSL|PLAINTEXT)")) {
            return; // Kafka's client refuses it.
        }
        String state = values.containsKey(PROTOCOL) ? "is " + protocol : "is not set";
        if (!protocol.contains("SASL")) {
            warnOfFirst(
                    properties,
                    "sasl.",
                    " has no effect: " + PROTOCOL + " " + state
                            + ", so Muster does not log in; set it to SASL_SSL or SASL_PLAINTEXT");
        } else if (!values.containsKey(MECHANISM) && loginModule().startsWith("org.apache.kafka.")) {
            warnOfFirst(
                    properties,
                    JaasSyntax.KEY,
                    " is not for Kerberos, but sasl.mechanism is not set, and its default is GSSAPI");
        } else if (!MECHANISMS.contains(values.getOrDefault(MECHANISM, "GSSAPI").strip()) && !hasPlugIn()) {
            warnOfFirst(properties, MECHANISM, " is none of " + String.join(", ", MECHANISMS) + "; case matters");
        }
        if (!protocol.contains("SSL")) {
            warnOfFirst(
                    properties,
                    "ssl.",
                    " has no effect: " + PROTOCOL + " " + state
                            + ", so Muster does not use TLS; set it to SASL_SSL or SSL");
        }
    }

    private void warnOfFirst(Collection<ClientProperty> properties, String prefix, String message) {
        properties.stream()
                .filter(each -> each.key().startsWith(prefix) && ClientPropertyKeys.kindOf(each.key()) != Kind.UNKNOWN)
                .findFirst()
                .ifPresent(each -> upstream.warn(each.path(), each.subject() + message));
    }

    private Optional<String> aboutKey(ClientProperty property) {
        return switch (ClientPropertyKeys.kindOf(property.key())) {
            case TEXT, PASSWORD, LIST, NUMBER, FLAG -> Optional.empty();
            case FOR_PRODUCERS_OR_CONSUMERS ->
                Optional.of(property.subject() + " has no effect: it is for producers or consumers");
            case UNKNOWN -> property.key().equals(Kerberos.HOST) ? Optional.empty() : aboutUnknown(property);
        };
    }

    private Optional<String> aboutUnknown(ClientProperty property) {
        String key = property.key();
        String unknown = property.subject() + " is not a property of Kafka's Java client";
        Optional<String> meant = nearest(key).filter(known -> !(property.isFromFile() && values.containsKey(known)));
        if (meant.isPresent()) {
            return Optional.of(unknown + "; did you mean " + meant.get() + "?");
        }
        if (hasPlugIn()) {
            return Optional.empty();
        }
        if (OF_LIBRDKAFKA.containsKey(key)) {
            return Optional.of(unknown + ", but of librdkafka; use " + OF_LIBRDKAFKA.get(key));
        }
        // A file may also serve a serializer or a framework.
        if (property.isFromFile()) {
            return Optional.empty();
        }
        // Inside braces, YAML takes the rest of a password for a key if it follows a comma.
        return Optional.of(
                property.text().isEmpty() && !key.contains("=")
                        ? "upstream.properties has a key without a value; put a value with a comma in quotes"
                        : unknown + ", and has no effect");
    }

    private boolean hasPlugIn() {
        return values.keySet().stream().anyMatch(key -> key.matches("(sasl|ssl)\\..*\\.class|security\\.providers"))
                || !loginModule().matches("(org\\.apache\\.kafka\\..*|com\\.sun\\..*)?");
    }

    private String loginModule() {
        return values.getOrDefault(JaasSyntax.KEY, "").strip().split("\\s", 2)[0];
    }

    /** The known key that differs by a few letters, by case and punctuation, or by a prefix such as {@code consumer.}. */
    private static Optional<String> nearest(String key) {
        String letters = lettersOf(YamlDocument.withoutValue(key));
        return ClientPropertyKeys.names().stream()
                .filter(known -> distance(letters, lettersOf(known)) <= Math.min(MAX_TYPOS, known.length() / 6)
                        || (known.contains(".") && key.endsWith("." + known)))
                .min(Comparator.comparingInt(known -> distance(letters, lettersOf(known))));
    }

    private static String lettersOf(String key) {
        return key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    /** How many letters must be added, removed or replaced. */
    private static int distance(String from, String to) {
        int[] row = new int[to.length() + 1];
        Arrays.setAll(row, column -> column);
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
