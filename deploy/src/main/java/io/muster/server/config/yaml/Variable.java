package io.muster.server.config.yaml;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code ${...}} in a value of the configuration.
 *
 * @param body what stands between the braces
 * @param before the part of the value before it, as written
 * @param after the part after it
 */
public record Variable(String body, String before, String after) {
    static final String ENVIRONMENT = "env";
    public static final String FILE = "file";

    private static final Pattern SYNTAX = Pattern.compile("(\\$?)\\$\\{([^{}]*)}");
    private static final Pattern NAMED = Pattern.compile("[A-Za-z_][\\w.-]*(:.*)?");

    /** Finds the text that replaces a variable. */
    public interface Lookup {
        String valueOf(Variable variable) throws InvalidConfigException;
    }

    /**
     * Replaces variables in one pass, so that nothing in their values is taken for a variable. {@code $${...}} gives {@code ${...}}.
     *
     * @param meant which ones are variables; the others may be part of a password, and stay as written, with all their dollar signs
     */
    public static String replaceAll(String text, Predicate<Variable> meant, Lookup lookup)
            throws InvalidConfigException {
        StringBuilder result = new StringBuilder();
        int copied = 0;
        for (Matcher found = SYNTAX.matcher(text); found.find(); ) {
            Variable variable = of(found, text);
            if (meant.test(variable)) {
                result.append(text, copied, found.start());
                result.append(found.group(1).isEmpty() ? lookup.valueOf(variable) : variable.written());
                copied = found.end();
            }
        }
        return result.append(text, copied, text.length()).toString();
    }

    public static List<Variable> allIn(String text) {
        return SYNTAX.matcher(text).results().map(found -> of(found, text)).toList();
    }

    private static Variable of(MatchResult found, String text) {
        return new Variable(found.group(2), text.substring(0, found.start()), text.substring(found.end()));
    }

    public String written() {
        return "${" + body + "}";
    }

    /** What precedes the first colon; empty without one. */
    public String source() {
        return body.substring(0, Math.max(0, body.indexOf(':')));
    }

    /** What follows the first colon. */
    public String argument() {
        return body.substring(body.indexOf(':') + 1);
    }

    /** Whether Muster resolves it without a config provider. */
    public boolean isBuiltIn() {
        return source().equals(ENVIRONMENT) || source().equals(FILE);
    }

    /** Whether it looks like a variable of a shell, a template or a config provider. */
    public boolean isNamed() {
        return NAMED.matcher(body).matches();
    }

    /** Whether it has the form of a config provider's variable, rather than a shell's {@code ${NAME:-default}}. */
    public boolean isOfProvider() {
        return body.matches("[^:]*:[^-=?+].*") && !source().equalsIgnoreCase(ENVIRONMENT);
    }

    /** What to write instead of one that Muster does not resolve. A default, as in a shell's {@code :-}, may be a password. */
    public String advice() {
        String name = body.matches("(?i)env[.:]\\w+") ? body.substring("env.".length()) : body.split(":", -1)[0];
        String shown = source().isEmpty() ? written() : "${" + source() + ":...}";
        return "Muster does not replace " + shown + "; write ${env:" + (isOfProvider() ? "NAME" : name)
                + "} for an environment variable, or ${file:PATH} for the content of a file";
    }
}
