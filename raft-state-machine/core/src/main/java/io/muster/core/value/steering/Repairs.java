package io.muster.core.value.steering;

import io.muster.core.value.load.UnitId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A group's recent repairs, and how many have begun, succeeded and failed since the group was created. */
public record Repairs(List<Repair> recent, long begun, long succeeded, long failed) {
    public static final Repairs NONE = new Repairs(List.of(), 0, 0, 0);

    /** The most repairs that count at a time. One counts until an hour after its offset has changed. */
    public static final int LIMIT = 10;

    private static final long KEPT_MILLIS = 3_600_000;

    public Repairs {
        recent = List.copyOf(recent);
    }

    /** The partition's repair that is not over. */
    public Optional<Repair> of(UnitId partition) {
        return recent.stream()
                .filter(each ->
                        each.stage() != Repair.Stage.OVER && each.partition().equals(partition))
                .findFirst();
    }

    /** Whether a step is left to try for the partition. */
    public boolean allow(UnitId partition, long nowMillis) {
        return of(partition).map(each -> each.stage() != Repair.Stage.FAILED).orElse(!areUsedUp(nowMillis));
    }

    public boolean areUsedUp(long nowMillis) {
        return counted(nowMillis).count() >= LIMIT;
    }

    /** Adds a repair, or replaces its earlier stage. */
    public Repairs with(Repair next) {
        Optional<Repair> before = of(next.partition());
        boolean succeeds = next.stage() == Repair.Stage.OVER && !next.text().isEmpty();
        return new Repairs(
                Stream.concat(
                                counted(next.atMillis()).filter(each -> !before.equals(Optional.of(each))),
                                Stream.of(next))
                        .toList(),
                begun + (before.isEmpty() ? 1 : 0),
                succeeded + (succeeds ? 1 : 0),
                failed + (next.stage() == Repair.Stage.FAILED ? 1 : 0));
    }

    private Stream<Repair> counted(long nowMillis) {
        return recent.stream()
                .filter(each -> each.stage() != Repair.Stage.OVER || nowMillis - each.atMillis() < KEPT_MILLIS);
    }
}
