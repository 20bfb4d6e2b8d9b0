package io.muster.server.config;

import io.muster.gateway.config.ClientPropertyKeys;
import io.muster.gateway.config.ClientPropertyKeys.Kind;
import io.muster.gateway.config.ConfigProviders;
import io.muster.gateway.config.JaasSyntax;
import io.muster.server.config.yaml.ConfigSection;
import io.muster.server.config.yaml.InvalidConfigException;
import io.muster.server.config.yaml.Variable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Resolves the variables in Kafka's client properties: Muster's own, and those of config providers. A password may contain anything, so
 * other text in {@code ${...}} is refused only where it is the whole value.
 */
final class PropertyVariables {
    /** As shells, Kubernetes, Windows and templates write variables, or one of Muster's that is not closed; all of a value or option. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "(^|=\\s*[\"'])"
                    + "(\\$[A-Z][A-Z0-9_]+|\\$\\(\\w+\\)|%[A-Z][A-Z0-9_]+%|\\{\\{[^{}]+}}|\\$\\{(env|file):[^{}\"']*)([\"']|$)");

    private final ConfigSection upstream;
    private final ConfigProviders providers;

    private PropertyVariables(ConfigSection upstream, ConfigProviders providers) {
        this.upstream = upstream;
        this.providers = providers;
    }

    /** The values by key, without those that have a fault. The providers are left out, or Kafka's client would resolve the values again. */
    static Map<String, String> resolve(ConfigSection upstream, Collection<ClientProperty> properties) {
        Map<String, String> settings = new PropertyVariables(upstream, new ConfigProviders(Map.of()))
                .resolveAll(properties.stream()
                        .filter(each -> ConfigProviders.isSetBy(each.key()))
                        .toList());
        return new PropertyVariables(upstream, new ConfigProviders(settings))
                .resolveAll(properties.stream()
                        .filter(each -> !ConfigProviders.isSetBy(each.key()))
                        .toList());
    }

    private Map<String, String> resolveAll(List<ClientProperty> properties) {
        Map<String, String> values = new TreeMap<>();
        for (ClientProperty property : properties) {
            try {
                String value = Variable.replaceAll(
                        property.text(),
                        variable -> isVariable(property, variable),
                        variable -> textOf(property, variable));
                values.put(property.key(), isSecret(property) ? value : hide(property, property.text(), value));
            } catch (InvalidConfigException e) {
                upstream.fault(property.path(), property.subject() + ": " + e.getMessage());
            }
            warnOfOthers(property);
        }
        return values;
    }

    private boolean isVariable(ClientProperty property, Variable variable) {
        boolean whole = (variable.before().isBlank() && variable.after().isBlank())
                || (isJaas(property) && JaasSyntax.isOptionValue(variable.before(), variable.after()));
        return variable.isBuiltIn()
                || providers.has(variable.source())
                || (whole && variable.isNamed() && property.key().matches("(ssl|sasl|security)\\..*"));
    }

    /** The warnings never quote a part of a password. */
    private void warnOfOthers(ClientProperty property) {
        if (PLACEHOLDER.matcher(property.text()).find()) {
            upstream.warn(
                    property.path(),
                    property.subject() + " seems to hold a placeholder, which is taken as it stands;"
                            + " write ${env:NAME} for an environment variable");
        }
        for (Variable variable : Variable.allIn(property.text())) {
            if (isVariable(property, variable) || !variable.isNamed()) {
                continue;
            }
            if (!isSecret(property)) {
                upstream.warn(property.path(), property.subject() + ": " + variable.advice());
            } else if (variable.body().matches("[A-Z][A-Z0-9_]{2,}")) {
                upstream.warn(
                        property.path(),
                        property.subject() + " holds a ${NAME}, which is taken as it stands;"
                                + " write ${env:NAME} for an environment variable");
            }
        }
    }

    private String textOf(ClientProperty property, Variable variable) throws InvalidConfigException {
        boolean inQuotes = isJaas(property) && JaasSyntax.isInQuotes(variable.before());
        Optional<String> provided = provided(variable).map(value -> hide(property, variable.written(), value));
        if (provided.isPresent()) {
            return inQuotes ? escapeProvided(property, variable, provided.get()) : provided.get();
        }
        String value = hide(property, variable.written(), upstream.variables().valueOf(variable));
        if (inQuotes) {
            return JaasSyntax.escape(value);
        }
        return isJaas(property) && JaasSyntax.isOptionValue(variable.before(), variable.after())
                ? '"' + JaasSyntax.escape(value) + '"'
                : value;
    }

    /** Empty if the variable is not a provider's. A provider named env or file comes first, with its restrictions. */
    private Optional<String> provided(Variable variable) throws InvalidConfigException {
        String name = variable.source();
        boolean hasKey = variable.argument().contains(":");
        if (!providers.has(name)) {
            if (!variable.isBuiltIn() && variable.isOfProvider()) {
                throw new InvalidConfigException("there is no config provider " + name
                        + "; list it in config.providers," + " and set config.providers." + name + ".class");
            }
            return Optional.empty();
        }
        try {
            Optional<String> value = providers.valueOf(name, variable.written());
            // Kafka's provider for files has no use for ${file:PATH}, so that keeps its meaning.
            if (value.isEmpty() && (hasKey || !name.equals(Variable.FILE))) {
                throw new InvalidConfigException(
                        "the config provider " + name + " has no value for " + variable.written());
            }
            return value;
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigException("the config provider " + name + " failed: " + e.getMessage());
        }
    }

    /** Kafka's clients insert the value as it is, so one that has backslashes may be escaped already. */
    private String escapeProvided(ClientProperty property, Variable variable, String value) {
        if (!value.contains("\\")) {
            return JaasSyntax.escape(value);
        }
        upstream.warn(
                property.path(),
                property.subject() + ": a backslash from " + variable.written() + " begins an escape, as in Kafka's"
                        + " clients; without a config provider, ${env:NAME} and ${file:PATH} take any password as it is");
        return value;
    }

    private String hide(ClientProperty property, String written, String value) {
        return upstream.variables().hidden().add(upstream.at(property.path()), written, value);
    }

    private static boolean isJaas(ClientProperty property) {
        return property.key().equals(JaasSyntax.KEY);
    }

    private static boolean isSecret(ClientProperty property) {
        Kind kind = ClientPropertyKeys.kindOf(property.key());
        return kind == Kind.PASSWORD || kind == Kind.UNKNOWN || ConfigProviders.isSetBy(property.key());
    }
}
