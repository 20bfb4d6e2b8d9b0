package io.muster.core.value.claim;

import java.util.List;

/**
 * Distinguishes a cluster's own claims at the brokers from those of another cluster of the same name: of one that was founded again, cloned, or
 * restored from a backup. Each leadership of a shard puts a mark of its own into the log before it claims anything, and its claims
 * carry that mark. A mark that the log does not know was made by somebody else. Only a restored cluster takes such claims by itself
 * ({@link ClaimLineage}).
 *
 * @param current goes into the claims that are made now; empty while the shard has none, and then no claim is foreign
 * @param known the marks of this leadership and of those before it, oldest first
 * @param takesOver whether an operator lets this cluster take claims away from another one of its name
 */
public record ClaimMarks(String current, List<String> known, boolean takesOver) {

    /** Treats no claim as foreign. */
    public static final ClaimMarks NONE = new ClaimMarks("", List.of(), false);

    public ClaimMarks {
        known = List.copyOf(known);
    }

    /**
     * Whether a claim with this mark is another cluster's, and has to be left alone.
     *
     * @param found empty if the claim carries none
     */
    public boolean isForeign(String found) {
        return !takesOver
                && !current.isEmpty()
                && !found.isEmpty()
                && !known.contains(found)
                && !ClaimLineage.supersedes(current, found);
    }
}
