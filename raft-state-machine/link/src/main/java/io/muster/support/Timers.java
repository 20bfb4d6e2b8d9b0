package io.muster.support;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.concurrent.Future;

/** Runs tasks later, by a clock that the simulation replaces. Each result can cancel its task. */
public interface Timers {
    @CanIgnoreReturnValue
    Future<?> after(long delayMillis, Runnable task);

    /** Repeats a task with this pause before each run. */
    @CanIgnoreReturnValue
    Future<?> every(long periodMillis, Runnable task);

    default long nanoTime() {
        return System.nanoTime();
    }
}
