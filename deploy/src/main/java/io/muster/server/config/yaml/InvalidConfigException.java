package io.muster.server.config.yaml;

import java.util.List;

/** The configuration cannot be used; the message has one line per fault, for the person who wrote it. */
public final class InvalidConfigException extends Exception {
    public InvalidConfigException(String message) {
        super(message);
    }

    InvalidConfigException(List<String> faults) {
        super(String.join("\n", faults));
    }

    /** One line each, in the order of the file. */
    public List<String> faults() {
        return String.valueOf(getMessage()).lines().toList();
    }
}
