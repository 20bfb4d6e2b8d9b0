package io.muster.core.value;

/** The kinds of group that Muster coordinates. */
public enum GroupType {
    /** KIP-848. */
    CONSUMER("consumer"),
    /** KIP-1071. */
    STREAMS("streams");

    private final String kafkaName;

    GroupType(String kafkaName) {
        this.kafkaName = kafkaName;
    }

    /** The type's name in Kafka's error messages. */
    public String kafkaName() {
        return kafkaName;
    }
}
