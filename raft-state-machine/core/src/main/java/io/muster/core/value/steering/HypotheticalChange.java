package io.muster.core.value.steering;

import io.muster.core.collection.SafeCopies;
import io.muster.core.value.load.LoadPlan;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A change to a group whose effect an operator wants to see beforehand.
 *
 * @param added the ids of new members, one list for each new process
 * @param removed the ids of members of the group; at least one member must remain or be added
 * @param assignor the name of an assignor for the group's type
 * @param plan to assign by, whatever the group's config says; if absent, the group is assigned as it is now
 */
public record HypotheticalChange(
        List<List<String>> added, Set<String> removed, String assignor, Optional<LoadPlan> plan) {
    public HypotheticalChange {
        added = added.stream().map(List::copyOf).toList();
        removed = SafeCopies.setOf(removed);
    }
}
