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
        List<Wait> waiting,
        List<HistoryEntry> history,
        List<Constraint> constraints)
        implements Response {
    /**
     * Something that a group waits for.
     *
     * @param text an item of a list
     * @param sentence the same for an explanation
     */
    public record Wait(Kind kind, String text, String sentence) {
        /** What an operator can do depends on it. */
        public enum Kind {
            MISSING_SOURCE_TOPICS,
            MISSING_INTERNAL_TOPICS,
            CREATION_FAILED,
            TOO_MANY_TASKS,
            WRONG_PARTITION_COUNTS,
            OTHER
        }

        public static Wait of(String text) {
            return new Wait(Kind.OTHER, text, text);
        }
    }

    public List<String> waitingTexts() {
        return waiting.stream().map(Wait::text).toList();
    }
}
