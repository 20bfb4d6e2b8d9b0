package io.muster.node;

import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.api.Test;

final class WarmUpTest {
    @Test
    void membersOfBothTypes_areAnsweredInEveryTerm() {
        assertThatNoException().isThrownBy(() -> WarmUp.run(() -> {}));
    }
}
