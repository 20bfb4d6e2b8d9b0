package io.muster.session;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The partitions of {@code __consumer_offsets} without a leader. On a direct listener, the members of their groups cannot find Muster
 * (ADR 32). A gateway reports them as a warning, whose text is part of the protocol.
 */
public record LeaderlessOffsets(List<Integer> partitions, int total) {
    /** The warning of a gateway with a direct listener that no broker answers. It may be the one that is cut off. */
    public static final String UNKNOWN = ConnectedGateways.UNCHECKED_LAYOUT + ": no broker answers";

    private static final String TEXT =
            "clients on the direct listener find no coordinator for these partitions of __consumer_offsets: ";
    private static final Pattern FORM =
            Pattern.compile(Pattern.quote(TEXT) + "\\[(\\d{1,9}(?:, \\d{1,9})*+)] of ([1-9]\\d{0,8})");

    public String warning() {
        return TEXT + partitions + " of " + total;
    }

    static Optional<LeaderlessOffsets> in(String warning) {
        Matcher parts = FORM.matcher(warning);
        return parts.matches()
                ? Optional.of(new LeaderlessOffsets(
                        Stream.of(parts.group(1).split(", "))
                                .map(Integer::valueOf)
                                .toList(),
                        Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    /** Finds the group's partition as Kafka does. */
    boolean includes(String groupId) {
        int hash = groupId.hashCode();
        return partitions.contains(hash == Integer.MIN_VALUE ? 0 : Math.abs(hash) % total);
    }
}
