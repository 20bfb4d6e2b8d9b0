package io.muster.core.value.load;

/** A planned change of owner, by member ids. It counts only while the unit is in the target of {@code from}. */
public record LoadMove(UnitId unit, String from, String to) {}
