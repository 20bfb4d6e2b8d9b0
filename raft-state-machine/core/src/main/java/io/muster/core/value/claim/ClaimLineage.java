package io.muster.core.value.claim;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a claim mark that a shard passes on to its later leaders and into its backups. Of two clusters with one origin, the one
 * that was restored later takes the other's claims, and never the reverse.
 *
 * @param origin a random id from the shard's first such mark
 * @param restoredAtMillis when the shard was last restored, milliseconds since 1970; 0 if it never was
 */
public record ClaimLineage(String origin, long restoredAtMillis) {
    private static final Pattern MARK = Pattern.compile("([^:]+):(\\d{1,18}):.*");
    private static final int ORIGIN_LETTERS = 10;

    /** The lineage of a mark; empty if an older version made the mark. */
    public static Optional<ClaimLineage> of(String mark) {
        Matcher parts = MARK.matcher(mark);
        return parts.matches()
                ? Optional.of(new ClaimLineage(parts.group(1), Long.parseLong(parts.group(2))))
                : Optional.empty();
    }

    /**
     * The lineage of a shard's newest mark that has one, or else a new one.
     *
     * @param marks oldest first
     */
    public static ClaimLineage latest(List<String> marks, String freshId) {
        return marks.stream()
                .flatMap(mark -> of(mark).stream())
                .reduce((older, newer) -> newer)
                .orElseGet(() -> new ClaimLineage(freshId.substring(0, Math.min(ORIGIN_LETTERS, freshId.length())), 0));
    }

    /** The lineage after a restore. It supersedes this one even if the clock is behind. */
    public ClaimLineage restoredAt(long wallMillis) {
        return new ClaimLineage(origin, Math.max(wallMillis, restoredAtMillis + 1));
    }

    /** A mark of this lineage. */
    public String mark(String freshId) {
        return origin + ":" + restoredAtMillis + ":" + freshId;
    }

    /** Whether both marks have one origin, and the first one's cluster was restored later. */
    public static boolean supersedes(String mark, String otherMark) {
        return of(mark).flatMap(own -> of(otherMark)
                        .filter(other ->
                                own.origin.equals(other.origin) && own.restoredAtMillis > other.restoredAtMillis))
                .isPresent();
    }
}
