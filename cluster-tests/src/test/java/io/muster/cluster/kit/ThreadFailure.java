package io.muster.cluster.kit;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The first failure of a fixture's threads. It fails the test when the fixture is closed, unless the test has waited for it. */
final class ThreadFailure {
    private final AtomicReference<@Nullable Throwable> first = new AtomicReference<>();
    private volatile boolean expected;

    void set(Throwable thrown) {
        first.compareAndSet(null, thrown);
    }

    @Nullable
    Throwable get() {
        return first.get();
    }

    Throwable expect() {
        expected = true;
        return await("the client fails").atMost(Duration.ofMinutes(2)).until(first::get, Objects::nonNull);
    }

    void assertNone(String client) {
        if (!expected && first.get() != null) {
            throw new AssertionError(client + " has failed", first.get());
        }
    }
}
