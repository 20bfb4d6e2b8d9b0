package io.muster.server.config;

import io.muster.server.config.yaml.YamlDocument;

/**
 * One of Kafka's client properties, as it is written.
 *
 * @param path of the place that sets it or names its file, below {@code upstream}
 * @param fileAndLine empty unless it comes from a properties file
 */
record ClientProperty(String key, String text, String path, String fileAndLine) {
    boolean isFromFile() {
        return !fileAndLine.isEmpty();
    }

    /** The beginning of a message about it. */
    String subject() {
        return "upstream.properties: " + YamlDocument.withoutValue(key)
                + (isFromFile() ? " (" + fileAndLine + ")" : "");
    }

    /** Leaves out the text, which may be a password. */
    @Override
    public String toString() {
        return subject();
    }
}
