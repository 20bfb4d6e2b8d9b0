package io.muster.gateway.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BrokerAbsencesTest {
    private static final Set<Integer> BOTH = Set.of(1, 2);
    private static final Set<Integer> FIRST = Set.of(1);

    private final BrokerAbsences absences = new BrokerAbsences(Duration.ofNanos(100));

    @Test
    void broker_thatComesBack_getsTheWholeRetentionAgain() {
        // Given
        assertThat(absences.expired(BOTH, FIRST, 0)).isEmpty();

        // When
        assertThat(absences.expired(BOTH, BOTH, 100)).isEmpty();

        // Then
        assertThat(absences.expired(BOTH, FIRST, 200)).isEmpty();
        assertThat(absences.expired(BOTH, FIRST, 299)).isEmpty();
        assertThat(absences.expired(BOTH, FIRST, 300)).containsExactly(2);
    }

    @Test
    void outageOfTheCluster_doesNotCount() {
        // Given
        assertThat(absences.expired(BOTH, FIRST, 0)).isEmpty();

        // When
        absences.reset();

        // Then
        assertThat(absences.expired(BOTH, FIRST, 1_000)).isEmpty();
    }
}
