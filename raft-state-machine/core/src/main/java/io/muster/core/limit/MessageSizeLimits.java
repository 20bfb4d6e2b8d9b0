package io.muster.core.limit;

/**
 * Size limits, in bytes, on the way from a client to the log. Each is below the next, so a later step can handle whatever an earlier
 * one accepted.
 *
 * @param clientRequestBytes a client's group request; a larger one closes only that client's connection
 * @param messageBytes a message from a gateway to a node; the gateway refuses a larger one, which would end the stream that all clients
 *     share
 * @param entryBytes a log entry; a larger batch of commands is split, and a single command that needs more is refused
 * @param appenderBytes one batch of Ratis's log appender; a larger entry would cost the leader its leadership. Every shard
 *     has a write buffer of this size
 * @param responseBytes a message from a node to a gateway or to an operator; a larger answer is replaced by a refusal
 */
public record MessageSizeLimits(
        int clientRequestBytes, int messageBytes, int entryBytes, int appenderBytes, int responseBytes) {
    private static final int MB = 1024 * 1024;

    /** An ample allowance for the few hundred bytes that Ratis adds to an entry. */
    private static final int FRAMING_BYTES = 64 * 1024;

    /**
     * The limits in use. A 12 MB entry holds the target assignment of a group with about 400,000 partitions. Kafka's own limit is 1 MB
     * per record.
     */
    public static final MessageSizeLimits DEFAULT =
            new MessageSizeLimits(4 * MB, 8 * MB, 12 * MB, 12 * MB + 2 * FRAMING_BYTES, 64 * MB);

    public MessageSizeLimits {
        requireBelow("a client's request", clientRequestBytes, "a message", messageBytes);
        requireBelow("a message", messageBytes, "a log entry", entryBytes);
        requireBelow("a log entry", entryBytes + FRAMING_BYTES, "what Ratis sends at once", appenderBytes);
        requireBelow("a message", messageBytes, "an answer", responseBytes);
    }

    private static void requireBelow(String small, int smallBytes, String large, int largeBytes) {
        if (smallBytes <= 0 || smallBytes >= largeBytes) {
            throw new IllegalArgumentException(small + " (" + smallBytes + " bytes) must be smaller than " + large
                    + " (" + largeBytes + " bytes)");
        }
    }
}
