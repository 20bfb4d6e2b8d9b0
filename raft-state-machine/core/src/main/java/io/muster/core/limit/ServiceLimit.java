package io.muster.core.limit;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The limits at which Muster refuses clients, apart from the sizes in {@link ClientLimit}. Gateways count the refusals under these names, and
 * {@code muster doctor} needs a severity and a remedy for each. A refusal's message names its limit in parentheses.
 */
public enum ServiceLimit {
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

    private static final Pattern NAME = Pattern.compile("\\(([A-Z_]{1,40})\\)");

    /** From the name in a message to the one that it is counted under. A message can quote a client, so the limits that gateways measure are left out. */
    private static final Map<String, String> COUNTED = Stream.<Enum<?>>concat(
                    Arrays.stream(values()).filter(limit -> !limit.isMeasured()), Arrays.stream(ClientLimit.values()))
            .collect(Collectors.toMap(Enum::name, ServiceLimit::countedAs, (first, same) -> first));

    private boolean isMeasured() {
        return this == MAX_CONNECTIONS || this == MAX_CONNECTIONS_PER_ADDRESS || this == OPEN_FILES;
    }

    private static String countedAs(Enum<?> limit) {
        return (limit == ClientLimit.TOPICS_ADDED_TO_FULL_WATCH ? WATCHED_TOPICS : limit).name();
    }

    /** The limit of this enum or of {@link ClientLimit} that a refusal's message names. */
    public static Optional<String> namedIn(String message) {
        Matcher names = NAME.matcher(message);
        while (names.find()) {
            String counted = COUNTED.get(names.group(1));
            if (counted != null) {
                return Optional.of(counted);
            }
        }
        return Optional.empty();
    }

    /** @param reason a sentence without its full stop */
    public String refusal(String reason) {
        return reason + " (" + name() + ").";
    }
}
