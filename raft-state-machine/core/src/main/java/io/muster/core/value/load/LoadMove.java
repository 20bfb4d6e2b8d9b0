package io.muster.core.value.load;

/**
 * A planned change of owner, by member ids. It counts only while the unit is in the target of {@code from}. A move from a stream thread to
 * itself marks a new thread that still waits for its first share.
 */
public record LoadMove(UnitId unit, String from, String to) {}
