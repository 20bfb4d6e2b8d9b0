package io.muster.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WaiterTest {
    @Test
    void untilPresent_asksAgain_andReturnsTheFirstResult() throws Exception {
        Iterator<Optional<String>> answers =
                List.of(Optional.<String>empty(), Optional.of("node-2")).iterator();

        assertThat(new Waiter(() -> false, Duration.ofMinutes(1)).untilPresent("a leader", answers::next))
                .isEqualTo("node-2");
    }

    @Test
    void until_atTheLimit_saysWhatDidNotHappen() {
        assertThatThrownBy(() -> new Waiter(() -> false, Duration.ZERO).until("a leader", () -> false))
                .hasMessage("gave up after waiting 0 s for a leader");
    }

    @Test
    void until_whenTheQuickstartIsStopped_fails() {
        assertThatThrownBy(() -> new Waiter(() -> true, Duration.ofMinutes(1)).until("a leader", () -> false))
                .hasMessage("stopped while waiting for a leader");
    }
}
