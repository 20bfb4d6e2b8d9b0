package io.muster.gateway.kafka;

/** The client libraries that need different answers, by the software that they name in ApiVersions (KIP-511). */
public enum ClientSoftware {
    LIBRDKAFKA,
    FRANZ_GO,
    JAVA,
    OTHER;

    /** Bindings of librdkafka give their own name, and librdkafka's in the version. */
    public static ClientSoftware of(String name, String version) {
        if (name.contains("rdkafka") || version.contains("rdkafka") || name.startsWith("confluent-kafka")) {
            return LIBRDKAFKA;
        }
        if (name.equals("apache-kafka-java")) {
            return JAVA;
        }
        return name.equals("kgo") ? FRANZ_GO : OTHER;
    }
}
