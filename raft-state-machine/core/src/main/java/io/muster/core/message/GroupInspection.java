package io.muster.core.message;

import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.steering.Constraint;
import java.util.List;

/**
 * Answers {@link OperatorCommand.Inspect}: what an operator sees of a group.
 *
 * @param claim as text, for example {@code held as m1, generation 3}
 * @param waiting what the group waits for, for example a hand-over that needs a fence; empty if nothing
 */
public record GroupInspection(
        GroupDescription description,
        String claim,
        List<String> waiting,
        List<HistoryEntry> history,
        List<Constraint> constraints)
        implements Response {
    /** Of a group without constraints. */
    public GroupInspection(
            GroupDescription description, String claim, List<String> waiting, List<HistoryEntry> history) {
        this(description, claim, waiting, history, List.of());
    }
}
