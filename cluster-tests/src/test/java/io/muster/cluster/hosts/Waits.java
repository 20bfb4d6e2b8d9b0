package io.muster.cluster.hosts;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/** Polls only once a second, because most conditions start processes. */
final class Waits {
    private Waits() {}

    static void require(String description, Duration limit, Callable<Boolean> condition) {
        polling()
                .alias(description)
                .pollInterval(Duration.ofSeconds(1))
                .atMost(limit)
                .until(condition);
    }

    static boolean holdsWithin(Duration limit, Callable<Boolean> condition) {
        try {
            require("the condition", limit, condition);
            return true;
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }

    static void until(Instant time) {
        polling().forever().until(() -> !Instant.now().isBefore(time));
    }

    private static ConditionFactory polling() {
        return Awaitility.await().pollInSameThread().pollDelay(Duration.ZERO);
    }
}
