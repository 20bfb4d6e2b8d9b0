package io.muster.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class PrerequisitesTest {
    @Test
    void missingProgram_inCi_failsTheTest() {
        assertThatThrownBy(() -> Prerequisites.require(false, "an example is missing", true))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("an example is missing");
    }

    @Test
    void missingProgram_elsewhere_skipsTheTest() {
        assertThatThrownBy(() -> Prerequisites.require(false, "an example is missing", false))
                .isInstanceOf(TestAbortedException.class);
    }
}
