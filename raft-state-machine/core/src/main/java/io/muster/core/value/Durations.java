package io.muster.core.value;

/** Formats lengths of time for people. */
public final class Durations {
    private Durations() {}

    /** At most two units, as in {@code 40 ms}, {@code 3.2 s}, {@code 4 min 10 s} or {@code 2 h}. A negative time counts as 0. */
    public static String text(long millis) {
        long seconds = millis / 1_000;
        if (seconds < 1) {
            return Math.max(0, millis) + " ms";
        }
        if (seconds < 60) {
            long tenths = millis % 1_000 / 100;
            return seconds + (seconds < 10 && tenths > 0 ? "." + tenths : "") + " s";
        }
        if (seconds < 3_600) {
            return twoUnits(seconds / 60, "min", seconds % 60, "s");
        }
        long hours = seconds / 3_600;
        return hours < 48
                ? twoUnits(hours, "h", seconds / 60 % 60, "min")
                : twoUnits(hours / 24, "days", hours % 24, "h");
    }

    private static String twoUnits(long large, String largeUnit, long small, String smallUnit) {
        return large + " " + largeUnit + (small == 0 ? "" : " " + small + " " + smallUnit);
    }
}
