package io.muster.core.value.member;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a client's connection by the time at which its gateway took it. So two connections to one gateway have an exact order, however
 * long their requests are delayed. Requests and records carry it as text.
 *
 * @param clock names the clock of one gateway process
 * @param openedAtMicros on that clock; not negative, and different for each connection
 */
public record ConnectionId(String clock, long openedAtMicros) {
    private static final int RADIX = 36;
    private static final Pattern TEXT = Pattern.compile("([^@]+)@([0-9a-z]{1,12})");

    public String text() {
        return clock + "@" + Long.toString(openedAtMicros, RADIX);
    }

    /** How much later the second connection was opened than the first; 0 if that is unknown, because they have no clock in common. */
    public static long microsBetween(String firstText, String secondText) {
        return parse(firstText)
                .flatMap(first -> parse(secondText)
                        .filter(second -> second.clock.equals(first.clock))
                        .map(second -> second.openedAtMicros - first.openedAtMicros))
                .orElse(0L);
    }

    /** Empty for a random id, which records that an earlier release stored may have. */
    private static Optional<ConnectionId> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new ConnectionId(parts.group(1), Long.parseLong(parts.group(2), RADIX)))
                : Optional.empty();
    }
}
