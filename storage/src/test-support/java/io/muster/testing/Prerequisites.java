package io.muster.testing;

import org.junit.jupiter.api.Assumptions;

/** Decides what becomes of a test that needs a program or a right that the machine lacks. */
public final class Prerequisites {
    private Prerequisites() {}

    /** Unless the need is met, skips the test; with {@code CI=true}, fails it. */
    public static void require(boolean met, String missing) {
        require(met, missing, Boolean.parseBoolean(System.getenv("CI")));
    }

    static void require(boolean met, String missing, boolean inCi) {
        if (met) {
            return;
        }
        if (inCi) {
            throw new AssertionError("CI skips nothing, but " + missing);
        }
        System.err.println("SKIPPED: " + missing);
        Assumptions.abort("SKIPPED: " + missing);
    }
}
