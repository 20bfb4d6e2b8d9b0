package io.muster.admin.load;

import static io.muster.admin.load.Measures.CATCH_UP;
import static io.muster.admin.load.Measures.SETTLING;

/** Estimates a unit's traffic, in offsets per sample interval, as the mean since the rate last changed by more than its noise. Not thread-safe. */
final class ArrivalRate {
    private double recent;
    private double mean;
    private double meanAge;
    /** The average difference between two consecutive rates. The noise is large if producers write in batches. */
    private double noise;

    private double last;
    private double peak;
    private double age;
    /** The time since records last arrived, or NaN before the first ones. A batch's rate is its size divided by the silence before it. */
    private double silence = Double.NaN;

    private double lastSilence = 1;

    void onSample(double elapsed, long arrived) {
        silence += elapsed;
        if (arrived > 0) {
            if (!Double.isNaN(silence)) {
                add((double) arrived / silence, silence);
            }
            silence = 0;
        }
    }

    private void add(double seen, double elapsed) {
        lastSilence = elapsed;
        // The rate is capped at twice the recent peak, so a burst counts as traffic only if it repeats.
        double rate = age == 0 ? seen : Math.min(seen, 2 * peak);
        peak = Math.max(seen, peak * Math.exp(-elapsed / CATCH_UP));
        noise += age == 0 ? 0 : share(elapsed, age, CATCH_UP) * (Math.abs(rate - last) - noise);
        last = rate;
        age += elapsed;
        meanAge += elapsed;
        recent += share(elapsed, age, SETTLING / 3) * (rate - recent);
        mean += share(elapsed, meanAge, CATCH_UP) * (rate - mean);
        if (Math.abs(recent - mean) > 1.5 * noise) {
            mean = recent;
            meanAge = elapsed;
        }
    }

    /** Returns a new sample's weight in a moving average. An average that is younger than its time constant is a plain mean. */
    private static double share(double elapsed, double age, double timeConstant) {
        return Math.min(1, elapsed / Math.min(age, timeConstant));
    }

    /** Returns the rate, which decays once the silence is more than twice the usual gap between batches or between rare records. */
    double get() {
        double usual = 2 * Math.max(lastSilence, 1 / mean);
        return silence > usual ? mean * Math.exp(1 - silence / usual) : mean;
    }
}
