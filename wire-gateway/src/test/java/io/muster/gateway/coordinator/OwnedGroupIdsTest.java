package io.muster.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.session.ConnectedGateway.OwnedChange;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnedGroupIdsTest {
    private final OwnedGroupIds owned = new OwnedGroupIds();

    @Test
    void group_thatALateQuestionAdded_goesWhenTheLeaderDoesNotKnowIt() {
        // Given
        owned.accept(null, new OwnedChange(0, 2, true, true, true, List.of(), List.of()));
        owned.add(0, "g");
        assertThat(owned.contains(0, "g")).isTrue();

        // When
        owned.notFound(0, "g");

        // Then
        assertThat(owned.contains(0, "g")).isFalse();
    }

    @Test
    void group_thatWasAnnounced_outlastsALateAnswerThatItIsUnknown() {
        // Given
        owned.accept(null, new OwnedChange(0, 2, true, true, true, List.of(), List.of()));
        owned.add(0, "g");
        owned.accept(null, new OwnedChange(0, 2, false, false, false, List.of("g"), List.of()));

        // When
        owned.notFound(0, "g");

        // Then
        assertThat(owned.contains(0, "g")).isTrue();
    }
}
