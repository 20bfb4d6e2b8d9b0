package io.muster.capacity;

/** One look at a node's disk. */
public record DiskReading(DiskState state, long freeBytes, long totalBytes, DiskLimits limits) {}
