package io.muster.bench.report;

import java.time.Duration;

/** Says on the standard error what the benchmark is doing, so that the standard output holds only Markdown. */
public final class ProgressLog {
    private final long startNanos = System.nanoTime();

    public void say(String what) {
        System.err.println(elapsed() + " " + what);
    }

    /** Minutes and seconds. */
    public String elapsed() {
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        return "%d:%02d".formatted(elapsed.toMinutes(), elapsed.toSecondsPart());
    }
}
