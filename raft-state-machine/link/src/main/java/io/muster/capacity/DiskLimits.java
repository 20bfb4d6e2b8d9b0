package io.muster.capacity;

import io.muster.support.ByteSizes;

/**
 * The free space below which each {@link DiskState} begins, and the bound of the logs. A watermark of 0 is off.
 *
 * @param logBytes the size at which the log of one shard is shortened
 */
public record DiskLimits(long warnBelowBytes, long refuseBelowBytes, long stopBelowBytes, long logBytes) {
    /** Two segments of the log. */
    public static final long MIN_LOG_BYTES = 32 * ByteSizes.MEGABYTE;

    /** @throws IllegalArgumentException unless the watermarks descend to 0 or more */
    public DiskLimits {
        if (warnBelowBytes < refuseBelowBytes || refuseBelowBytes < stopBelowBytes || stopBelowBytes < 0) {
            throw new IllegalArgumentException(
                    "watermarks must descend: " + warnBelowBytes + ", " + refuseBelowBytes + ", " + stopBelowBytes);
        }
    }

    /** Fixed sizes, because a node needs no more room on a larger disk. A small disk gets shares of its size instead. */
    public static DiskLimits defaults(long totalBytes, int shards) {
        return new DiskLimits(
                Math.min(1024 * ByteSizes.MEGABYTE, totalBytes / 5),
                Math.min(256 * ByteSizes.MEGABYTE, totalBytes / 10),
                Math.min(64 * ByteSizes.MEGABYTE, totalBytes / 20),
                Math.clamp(totalBytes / 4 / shards, MIN_LOG_BYTES, 256 * ByteSizes.MEGABYTE));
    }

    /** The state that this much free space means. */
    public DiskState stateAt(long freeBytes) {
        if (freeBytes < stopBelowBytes) {
            return DiskState.STOPPING;
        }
        if (freeBytes < refuseBelowBytes) {
            return DiskState.REFUSING_NEW_GROUPS;
        }
        return freeBytes < warnBelowBytes ? DiskState.LOW : DiskState.OK;
    }

    /** Like {@link #stateAt}, but a state ends only a tenth above its watermark, so that it does not flap. */
    public DiskState stateAfter(DiskState before, long freeBytes) {
        DiskState plain = stateAt(freeBytes);
        DiskState cautious = stateAt(freeBytes / 11 * 10);
        if (!before.isWorseThan(plain)) {
            return plain;
        }
        return before.isWorseThan(cautious) ? cautious : before;
    }
}
