package io.muster.support;

import java.util.List;
import java.util.Locale;

/** Sizes for people. A megabyte has 1024 kilobytes, as in the configuration. */
public final class ByteSizes {
    public static final long MEGABYTE = 1024 * 1024;

    private static final List<String> UNITS = List.of("kB", "MB", "GB", "TB");

    private ByteSizes() {}

    /** For example {@code 512 B}, {@code 1.5 MB} or {@code 78 GB}. */
    public static String text(long bytes) {
        double amount = (double) bytes;
        String unit = "B";
        for (String larger : UNITS) {
            if (amount >= 1024) {
                amount /= 1024;
                unit = larger;
            }
        }
        return String.format(Locale.ROOT, amount < 10 && bytes >= 1024 ? "%.1f %s" : "%.0f %s", amount, unit);
    }
}
