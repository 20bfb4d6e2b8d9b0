package io.muster.core.load;

import static io.muster.core.load.Measures.CATCH_UP;
import static io.muster.core.load.Measures.SETTLING;

/** The mean of what has arrived since the traffic last changed by more than its usual noise, in offsets per interval. Not thread-safe. */
final class ArrivalRate {
    private double recent;
    private double mean;
    private double meanAge;
    /** The usual difference between two samples in a row. It is large if producers write in batches. */
    private double noise;

    private double last;
    private double peak;
    private double age;
    /** The time since anything arrived; NaN until it first does. A batch is spread over the silence before it. */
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
        // A burst counts as a backlog, and as traffic only once it comes again.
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

    /** Gives a plain mean while that is younger than the time constant. */
    private static double share(double elapsed, double age, double timeConstant) {
        return Math.min(1, elapsed / Math.min(age, timeConstant));
    }

    /** Falls once the silence is too long for a gap between batches, or between rare records. */
    double get() {
        double usual = 2 * Math.max(lastSilence, 1 / mean);
        return silence > usual ? mean * Math.exp(1 - silence / usual) : mean;
    }
}
