package io.muster.quickstart;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Polls until something has happened. Every wait fails when the quickstart is stopped, or when it reaches the limit.
 *
 * @param limit of each wait
 */
record Waiter(BooleanSupplier stopRequested, Duration limit) {
    private static final long PAUSE_MILLIS = 50;

    /** One check; throws if there is no point in waiting longer. */
    interface Check<T> {
        T run() throws QuickstartException, InterruptedException;
    }

    /** @param what completes "waiting for" */
    void until(String what, Check<Boolean> condition) throws QuickstartException, InterruptedException {
        untilPresent(what, () -> Optional.of(condition.run()).filter(Boolean::booleanValue));
    }

    /** @param what completes "waiting for" */
    <T> T untilPresent(String what, Check<Optional<T>> check) throws QuickstartException, InterruptedException {
        long begun = System.nanoTime();
        while (!stopRequested.getAsBoolean()) {
            Optional<T> result = check.run();
            if (result.isPresent()) {
                return result.get();
            }
            if (System.nanoTime() - begun >= limit.toNanos()) {
                throw new QuickstartException("gave up after waiting " + limit.toSeconds() + " s for " + what);
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        throw new QuickstartException("stopped while waiting for " + what);
    }
}
