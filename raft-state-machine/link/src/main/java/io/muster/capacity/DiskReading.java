package io.muster.capacity;

/** One measurement of a node's disk. */
public record DiskReading(DiskState state, long freeBytes, long totalBytes, DiskLimits limits) {}
