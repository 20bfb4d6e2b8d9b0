package io.muster.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.rpc.proto.Wire;
import org.junit.jupiter.api.Test;

class OwnedGroupIdsTest {
    private static final Wire.OwnedGroups EMPTY_SNAPSHOT = Wire.OwnedGroups.newBuilder()
            .setTerm(2)
            .setSnapshot(true)
            .setFirst(true)
            .setLast(true)
            .build();

    private final OwnedGroupIds owned = new OwnedGroupIds();

    @Test
    void group_thatALateQuestionAdded_goesWhenTheLeaderDoesNotKnowIt() {
        // Given
        owned.accept(null, EMPTY_SNAPSHOT);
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
        owned.accept(null, EMPTY_SNAPSHOT);
        owned.add(0, "g");
        owned.accept(
                null, Wire.OwnedGroups.newBuilder().setTerm(2).addAdded("g").build());

        // When
        owned.notFound(0, "g");

        // Then
        assertThat(owned.contains(0, "g")).isTrue();
    }
}
