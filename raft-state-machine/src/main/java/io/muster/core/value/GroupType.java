package io.muster.core.value;

/** The kinds of group that Muster coordinates. */
public enum GroupType {
    /** KIP-848. */
    CONSUMER("consumer"),
    /** KIP-1071. */
    STREAMS("streams");

    private final String word;

    GroupType(String word) {
        this.word = word;
    }

    /** The type's name in Kafka's error messages. */
    public String word() {
        return word;
    }
}
