package io.muster.core.value.claim;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a claim mark that a shard passes on to its later leaders and into its backups. Of two clusters with an origin in common, the one
 * that was restored later takes the other's claims, and never the reverse.
 *
 * @param origin a random id from the shard's first such mark. A shard that a restore has made of several has all their ids, joined by {@code +}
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
        return latest(marks)
                .orElseGet(() -> new ClaimLineage(freshId.substring(0, Math.min(ORIGIN_LETTERS, freshId.length())), 0));
    }

    public static Optional<ClaimLineage> latest(List<String> marks) {
        return marks.reversed().stream().flatMap(mark -> of(mark).stream()).findFirst();
    }

    /** The lineage after a restore. It supersedes this one even if the clock is behind. */
    public ClaimLineage restoredAt(long wallMillis) {
        return new ClaimLineage(origin, Math.max(wallMillis, restoredAtMillis + 1));
    }

    /** The lineage of a shard that has groups of both. */
    public ClaimLineage with(ClaimLineage other) {
        Set<String> all = new TreeSet<>(origins());
        all.addAll(other.origins());
        return new ClaimLineage(String.join("+", all), Math.max(restoredAtMillis, other.restoredAtMillis));
    }

    private List<String> origins() {
        return List.of(origin.split("\\+", -1));
    }

    /** A mark of this lineage. */
    public String mark(String freshId) {
        return origin + ":" + restoredAtMillis + ":" + freshId;
    }

    /** Whether the marks have an origin in common, and the first one's cluster was restored later. */
    public static boolean supersedes(String mark, String otherMark) {
        return of(mark).flatMap(own -> of(otherMark)
                        .filter(other -> own.restoredAtMillis > other.restoredAtMillis
                                && !Collections.disjoint(own.origins(), other.origins())))
                .isPresent();
    }
}
