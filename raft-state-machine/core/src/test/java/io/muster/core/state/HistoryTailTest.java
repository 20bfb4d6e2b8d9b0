package io.muster.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.value.history.HistoryEntry;
import org.junit.jupiter.api.Test;

final class HistoryTailTest {
    @Test
    void entryAboutOrphans_isKeptExactlyAsLongAsInTheStore() {
        HistoryEntry orphaned = entry(1, HistoryEntry.Reason.TASKS_ORPHANED);
        HistoryTail tail = HistoryTail.EMPTY.with(orphaned).with(entry(HistoryEntry.LIMIT, HistoryEntry.Reason.JOINED));

        assertThat(tail.lastOrphaned()).contains(orphaned);
        assertThat(tail.with(entry(tail.nextSequence(), HistoryEntry.Reason.LEFT))
                        .lastOrphaned())
                .isEmpty();
    }

    @Test
    void entryAboutOrphans_isDropped_withTheGroup() {
        HistoryTail tail = HistoryTail.EMPTY.with(entry(1, HistoryEntry.Reason.TASKS_ORPHANED));

        assertThat(tail.with(entry(2, HistoryEntry.Reason.DELETED)).lastOrphaned())
                .isEmpty();
    }

    private static HistoryEntry entry(long sequence, HistoryEntry.Reason reason) {
        return new HistoryEntry(sequence, 0, 1, reason, "", "");
    }
}
