package io.muster.gateway.config;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Arrays;
import java.util.Objects;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;

/** Loads the classes that client properties name. Kafka's client would miss a login module only when it logs in. */
public final class PluginClasses {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.";
    private static final Pattern NOT_FOUND = Pattern.compile("Class (\\S+) could not be found");

    private PluginClasses() {}

    /** @throws IllegalArgumentException with one line, if a class is missing, or one that it needs */
    public static void check(UpstreamConfig config) {
        var keys = AdminClientConfig.configDef().configKeys();
        new TreeMap<>(config.clientProperties()).forEach((key, value) -> {
            ConfigDef.ConfigKey known = keys.get(key);
            if (known != null && known.type == ConfigDef.Type.CLASS) {
                load(key, value.strip());
            }
        });
        if (config.usesSasl()) {
            JaasSyntax.loginModule(config.clientProperties()).ifPresent(name -> load(JaasSyntax.KEY, name));
        }
    }

    /** One line about client properties that Kafka's client refuses. It wraps the reason several times. */
    public static IllegalArgumentException unusable(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        // Java's login puts a whole stack trace into its message.
        String message = String.valueOf(root.getMessage());
        String reason = message.lines().findFirst().orElse("").replaceFirst("\\.$", "");
        Matcher notFound = NOT_FOUND.matcher(reason);
        if (root instanceof ClassNotFoundException) {
            reason = missing(reason);
        } else if (notFound.find()) {
            reason = missing(notFound.group(1));
        } else if (root instanceof FileSystemException file) {
            reason = "the file " + file.getFile() + " cannot be read";
        } else if (reason.contains("'KafkaClient' entry")) {
            reason += "; give the user and password in " + JaasSyntax.KEY
                    + ", as for Kafka's Java client, or add -Djava.security.auth.login.config=FILE to MUSTER_JVM_OPTIONS";
        } else if (reason.contains(ALLOWED_URLS)) {
            reason = "Kafka's client uses only a token URL that is allowed; add -D" + ALLOWED_URLS
                    + "=URL to MUSTER_JVM_OPTIONS";
        } else if (message.contains("HttpJwtRetriever")) {
            reason = "the token server gave no token: " + reason.replace(KafkaException.class.getName() + ": ", "");
        }
        if (System.getenv("KAFKA_OPTS") != null) {
            reason += ". Muster reads MUSTER_JVM_OPTIONS, and not KAFKA_OPTS";
        }
        return new IllegalArgumentException("upstream.properties: " + reason, failure);
    }

    /** Says where the jar of this class belongs. The JVM passes over a jar that it cannot read, so such jars are named. */
    public static String missing(String name) {
        if (name.equals(OAUTH + "secured.OAuthBearerLoginCallbackHandler")) {
            return "since Kafka 3.4 this class is named " + name.replace("secured.", "") + "; write that instead";
        }
        String directory = System.getProperty("muster.plugins");
        String advice = "there is no class " + name.replace('/', '.') + "; put its jar in ";
        return directory == null ? advice + "the directory plugins" : advice + directory + unreadableJars(directory);
    }

    private static String unreadableJars(String directory) {
        File[] jars = Objects.requireNonNullElse(
                new File(directory).listFiles((parent, name) -> name.endsWith(".jar")), new File[0]);
        Arrays.sort(jars);
        StringBuilder text = new StringBuilder();
        for (File jar : jars) {
            try {
                new JarFile(jar).close();
            } catch (IOException e) {
                text.append("; ")
                        .append(jar.getName())
                        .append(" there cannot be read: ")
                        .append(e.getMessage());
            }
        }
        return text.toString();
    }

    private static void load(String key, String name) {
        String prefix = "upstream.properties: " + key + ": ";
        try {
            var _ = Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(prefix + missing(name), e);
        } catch (LinkageError e) {
            String reason = e.getCause() instanceof ClassNotFoundException needed
                    ? missing(String.valueOf(needed.getMessage()))
                    : e.toString();
            throw new IllegalArgumentException(prefix + name + " cannot be loaded: " + reason, e);
        }
    }
}
