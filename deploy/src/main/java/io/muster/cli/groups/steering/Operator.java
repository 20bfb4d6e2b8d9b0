package io.muster.cli.groups.steering;

import java.util.Objects;

/** Who runs the command, for a group's history. */
final class Operator {
    private Operator() {}

    /** As in {@code alice@ops-1}. A look-up of the host's name could take seconds, so only the environment is asked. */
    static String name() {
        String user = System.getProperty("user.name", "");
        String host = Objects.requireNonNullElse(System.getenv("HOSTNAME"), "");
        // Java calls a user without an entry in /etc/passwd "?", which is usual in a container.
        if (user.isEmpty() || user.equals("?")) {
            return host;
        }
        return host.isEmpty() ? user : user + "@" + host;
    }
}
