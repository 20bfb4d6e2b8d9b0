package io.muster.gateway.broker.claim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class BurstPauseTest {
    private final Queue<Runnable> checks = new ArrayDeque<>();
    private final List<String> resumed = new ArrayList<>();
    private final BurstPause pause = new BurstPause((delayMillis, check) -> checks.add(check));

    @Test
    void pause_endsAfterAQuietPeriod() {
        pause.add(() -> resumed.add("first"));
        pause.add(() -> resumed.add("second"));
        checks.remove().run();
        assertThat(resumed).isEmpty();

        checks.remove().run();

        assertThat(resumed).containsExactly("first", "second");
        assertThat(checks).isEmpty();
    }

    @Test
    void pause_endsAfterAMinute_thoughGroupsKeepArriving() {
        pause.add(() -> resumed.add("first"));

        for (long millis = 0; millis < BurstPause.LONGEST_MILLIS; millis += BurstPause.QUIET_MILLIS) {
            assertThat(resumed).isEmpty();
            pause.add(() -> {});
            checks.remove().run();
        }

        assertThat(resumed).containsExactly("first");
    }
}
