package io.muster.admin.health;

import io.muster.core.GroupSnapshot;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.history.HistoryDetail.Kind;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.steering.Seek;
import io.muster.core.value.steering.StartPolicy;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What operators and Muster have done to a group's offsets on purpose, so that it does not count as a skip. Times are milliseconds since
 * 1970, and 0 for never.
 *
 * @param hasStartOffsets whether Muster has lately given every partition a committed offset before its owner
 */
public record OffsetChanges(long resetAtMillis, long deletedAtMillis, Optional<Seek> seek, boolean hasStartOffsets) {
    public static final OffsetChanges NONE = new OffsetChanges(0, 0, Optional.empty(), false);

    /** The history gets a reset a moment after the brokers have stored it. */
    private static final long REPORT_MILLIS = 5_000;

    public static OffsetChanges of(GroupSnapshot snapshot) {
        return new OffsetChanges(
                lastAt(snapshot, entry -> entry.reason() == Reason.OFFSETS_RESET),
                lastAt(snapshot, entry -> entry.reason() == Reason.DELETED && !entry.is(Kind.OFFSETS_EXPIRED)),
                snapshot.group().seek(),
                !snapshot.isStandIn()
                        && GroupConfigs.startPolicy(snapshot.group(), snapshot.context()) != StartPolicy.CLIENT
                        && snapshot.context().memory().offsetCheck().failure().isEmpty());
    }

    private static long lastAt(GroupSnapshot snapshot, Predicate<HistoryEntry> test) {
        return snapshot.history().stream()
                .filter(test)
                .mapToLong(HistoryEntry::atMillis)
                .max()
                .orElse(0);
    }

    /** Whether they explain a change of the partition's offset between two samples, or a seek has dealt with it since. */
    boolean explain(String topic, int partition, long afterMillis, long beforeMillis) {
        return (resetAtMillis >= afterMillis && resetAtMillis <= beforeMillis + REPORT_MILLIS)
                || seek.filter(last -> last.stage() == Seek.Stage.DONE
                                && last.endedAtMillis() >= afterMillis
                                && last.partitions().contains(topic, partition))
                        .isPresent();
    }
}
