package io.muster.core.value;

import io.muster.core.collection.Copies;
import java.util.List;
import java.util.Set;

/**
 * A change to a group that is only imagined.
 *
 * @param added the ids of new members, one list for each new process
 * @param removed the ids of members of the group; at least one member must remain or be added
 * @param assignor the name of an assignor for the group's type
 */
public record Hypothesis(List<List<String>> added, Set<String> removed, String assignor) {
    public Hypothesis {
        added = added.stream().map(List::copyOf).toList();
        removed = Copies.setOf(removed);
    }
}
