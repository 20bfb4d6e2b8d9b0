package io.muster.server.config;

import io.muster.capacity.DiskLimits;
import io.muster.server.config.yaml.ConfigSection;
import io.muster.support.ByteSizes;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Reads the {@code disk} section. Its defaults depend on the size of the data directory's disk. */
final class DiskSection {
    private static final int MAX_MEGABYTES = 16 * 1024 * 1024;

    private DiskSection() {}

    /** A default gives way to the watermarks that are set, so that each key can be set alone. */
    static DiskLimits read(ConfigSection section, Path dataDirectory, int shards) {
        DiskLimits usual = DiskLimits.defaults(dataDirectory.toFile().getTotalSpace(), shards);
        OptionalLong warn = bytes(section, "warnBelowMegabytes", 0);
        OptionalLong refuse = bytes(section, "refuseBelowMegabytes", 0);
        OptionalLong stop = bytes(section, "stopBelowMegabytes", 0);
        long logBytes = bytes(section, "logMegabytes", DiskLimits.MIN_LOG_BYTES).orElse(usual.logBytes());
        section.requireNothingElse();
        long refuseBytes = refuse.orElse(
                Math.max(stop.orElse(0), Math.min(warn.orElse(Long.MAX_VALUE), usual.refuseBelowBytes())));
        long warnBytes = warn.orElse(Math.max(refuseBytes, usual.warnBelowBytes()));
        long stopBytes = stop.orElse(Math.min(refuseBytes, usual.stopBelowBytes()));
        if (warnBytes < refuseBytes || refuseBytes < stopBytes) {
            section.refuse(
                    "warnBelowMegabytes",
                    "must be at least disk.refuseBelowMegabytes, and that at least disk.stopBelowMegabytes");
            return usual;
        }
        return new DiskLimits(warnBytes, refuseBytes, stopBytes, logBytes);
    }

    private static OptionalLong bytes(ConfigSection section, String key, long lowestBytes) {
        int lowest = (int) (lowestBytes / ByteSizes.MEGABYTE);
        int megabytes = section.integer(key, -1, lowest, MAX_MEGABYTES);
        return megabytes < 0 ? OptionalLong.empty() : OptionalLong.of(ByteSizes.MEGABYTE * megabytes);
    }
}
