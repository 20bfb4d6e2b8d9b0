package io.muster.core.value.claim;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The topics whose offsets a claim keeps from expiring at the brokers (ADR 3).
 *
 * @param topics empty if {@code all} is set
 * @param all whether it keeps those of every topic, by a subscription that the brokers cannot parse and warn about
 */
public record ClaimSubscription(SortedSet<String> topics, boolean all) {
    public static final ClaimSubscription NONE = new ClaimSubscription(Collections.emptySortedSet(), false);
    public static final ClaimSubscription ALL = new ClaimSubscription(Collections.emptySortedSet(), true);

    /** The brokers store it with the assignment in one record, of at most 1 MB by default. */
    public static final int MAX_BYTES = 256 * 1024;

    private static final Pattern TOPIC_NAME = Pattern.compile("[A-Za-z0-9._-]{1,249}");

    /** How a claim's subscription compares with the one that a fence asked for. */
    public enum Coverage {
        /** Not reported. */
        UNKNOWN,
        /** It may lack some of the topics. */
        PARTIAL,
        EXACT,
        /** It has all of the topics, and may have others. */
        WIDER
    }

    public ClaimSubscription {
        topics = Collections.unmodifiableSortedSet(new TreeSet<>(all ? List.of() : topics));
    }

    /** {@link #ALL} if the names take too much room. Leaves out those that no topic can have, because clients may subscribe to anything. */
    public static ClaimSubscription of(Collection<String> names) {
        List<String> valid = names.stream()
                .filter(name -> TOPIC_NAME.matcher(name).matches())
                .distinct()
                .toList();
        long bytes =
                valid.stream().mapToLong(name -> Short.BYTES + name.length()).sum();
        return bytes > MAX_BYTES ? ALL : new ClaimSubscription(new TreeSet<>(valid), false);
    }

    public ClaimSubscription plus(Collection<String> names) {
        return all ? ALL : of(Stream.concat(topics.stream(), names.stream()).toList());
    }

    public boolean isEmpty() {
        return !all && topics.isEmpty();
    }

    public boolean covers(ClaimSubscription other) {
        return all || (!other.all && topics.containsAll(other.topics));
    }
}
