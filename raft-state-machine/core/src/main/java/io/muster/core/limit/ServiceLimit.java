package io.muster.core.limit;

/**
 * The limits at which Muster refuses clients, apart from the sizes in {@link ClientLimit}. Gateways count the refusals under these names, and
 * {@code muster doctor} needs a severity and a remedy for each. A refusal's message names its limit in parentheses.
 */
public enum ServiceLimit implements RefusalCause {
    MAX_CONNECTIONS,
    MAX_CONNECTIONS_PER_ADDRESS,
    OPEN_FILES,
    REQUEST_BYTES,
    REQUEST_MEMORY,
    REPLY_MEMORY,
    SHARD_STATE_BYTES,
    GROUP_STATE_BYTES,
    GROUP_CHANGE_BYTES,
    GROUP_MAX_SIZE,
    TENANT_LIMIT,
    QUEUED_REQUEST_BYTES,
    OVERLOAD,
    FREE_DISK,
    WATCHED_TOPICS;

    /** @param reason a sentence without its full stop */
    public RefusalReason refusal(String reason) {
        return withMessage(reason + " (" + name() + ").");
    }
}
