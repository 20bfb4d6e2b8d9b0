package io.muster.support;

import java.util.concurrent.atomic.AtomicReference;

/** Lets a lasting failure be logged once: when it begins, and when its reason changes. Thread-safe. */
public final class RepeatFilter {
    private final AtomicReference<String> last = new AtomicReference<>();

    /** Whether the reason differs from that of the previous call. */
    public boolean isNew(String reason) {
        return !reason.equals(last.getAndSet(reason));
    }

    /** The failure is over, so any reason is new again. */
    public void reset() {
        last.set(null);
    }
}
